package io.millrace.feature.mirror.source;

import io.millrace.common.TopicId;
import io.millrace.metadata.mirror.MirrorLink;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/**
 * The partition leaders and broker addresses of a source cluster. Refreshed periodically and whenever they may have
 * changed. Confined to the stream's thread.
 */
final class SourceLeaders {
    private static final long INTERVAL_MS = 10_000;
    private static final long MIN_INTERVAL_MS = 100;
    private static final int TIMEOUT_MS = 10_000;
    private static final int FIRST_ASKED_NODE = -1;

    private final MirrorLink link;
    private final Runnable onChange;
    private final Consumer<String> onUnreachable;
    private final List<Node> bootstrap = new ArrayList<>();
    private Map<Integer, Node> brokers = Map.of();
    private boolean ids = true;
    private boolean inFlight;
    private long lastRequestMs = Long.MIN_VALUE / 2;
    private boolean wanted = true;
    private int turn;
    private long roundTripMs = Long.MAX_VALUE;

    /**
     * Starts without any metadata.
     *
     * @param onChange called when broker metadata arrives
     * @param onUnreachable called with a user-facing reason when no broker responds
     */
    SourceLeaders(MirrorLink link, Runnable onChange, Consumer<String> onUnreachable) {
        this.link = link;
        this.onChange = onChange;
        this.onUnreachable = onUnreachable;
    }

    /** Returns the link's bootstrap brokers. */
    List<Node> bootstrapNodes(AdminClientConfig config) {
        bootstrap.clear();
        inFlight = false;
        List<InetSocketAddress> addresses = ClientUtils.parseAndValidateAddresses(
                config.getList(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(CommonClientConfigs.CLIENT_DNS_LOOKUP_CONFIG));
        for (InetSocketAddress address : addresses) {
            bootstrap.add(new Node(FIRST_ASKED_NODE - bootstrap.size(), address.getHostString(), address.getPort()));
        }
        return List.copyOf(bootstrap);
    }

    /** Requests a metadata refresh soon. */
    void requestUpdate() {
        wanted = true;
    }

    @Nullable
    Node node(int broker) {
        return brokers.get(broker);
    }

    /** Returns the shortest round-trip time so far, or 0 before the first response. */
    long roundTripMs() {
        return roundTripMs == Long.MAX_VALUE ? 0 : roundTripMs;
    }

    /** Returns whether the source has topic IDs, which Kafka assigns since 2.8. */
    boolean hasIds() {
        return ids;
    }

    /** Sends a metadata request to one of the brokers if a refresh is due. */
    void maybeUpdate(NetworkClient network, Collection<MirrorFetchState> mirrors, long nowMs) {
        long sinceMs = nowMs - lastRequestMs;
        if (inFlight || mirrors.isEmpty() || sinceMs < (wanted ? MIN_INTERVAL_MS : INTERVAL_MS)) {
            return;
        }
        List<Node> known = new ArrayList<>(brokers.values());
        known.addAll(bootstrap);
        Node node = known.get(Math.floorMod(turn, known.size()));
        if (!network.ready(node, nowMs)) {
            if (network.connectionFailed(node)) {
                AuthenticationException refused = network.authenticationException(node);
                if (refused != null) {
                    onUnreachable.accept(SourceErrors.message(link.address(), refused));
                } else if (turn >= known.size()) {
                    onUnreachable.accept("No broker of the source at " + link.address()
                            + " is reachable from this broker. The last address tried was " + node.host() + ":"
                            + node.port() + ".");
                }
                turn++;
                lastRequestMs = nowMs;
            }
            return;
        }
        List<String> topics =
                mirrors.stream().map(MirrorFetchState::topic).distinct().toList();
        inFlight = true;
        wanted = false;
        lastRequestMs = nowMs;
        network.send(
                network.newClientRequest(
                        node.idString(),
                        MetadataRequest.Builder.forTopicNames(topics, false),
                        nowMs,
                        true,
                        TIMEOUT_MS,
                        response -> onResponse(mirrors, response)),
                nowMs);
    }

    private void onResponse(Collection<MirrorFetchState> mirrors, ClientResponse response) {
        inFlight = false;
        if (!response.hasResponse()) {
            turn++;
            wanted = true;
            return;
        }
        turn = 0;
        roundTripMs = Math.min(roundTripMs, response.requestLatencyMs());
        MetadataResponse metadata = (MetadataResponse) response.responseBody();
        brokers = metadata.brokersById();
        Map<String, MetadataResponseData.MetadataResponseTopic> topics = new HashMap<>();
        metadata.data().topics().forEach(topic -> topics.put(topic.name(), topic));
        ids = metadata.data().topics().stream()
                .allMatch(topic -> topic.errorCode() != 0 || !topic.topicId().equals(Uuid.ZERO_UUID));
        for (MirrorFetchState mirror : mirrors) {
            MetadataResponseData.MetadataResponseTopic topic = topics.get(mirror.topic());
            if (topic != null) {
                updateLeader(mirror, topic);
            }
        }
        onChange.run();
    }

    private void updateLeader(MirrorFetchState mirror, MetadataResponseData.MetadataResponseTopic topic) {
        Errors error = Errors.forCode(topic.errorCode());
        TopicId id = new TopicId(
                topic.topicId().getMostSignificantBits(), topic.topicId().getLeastSignificantBits());
        if (error == Errors.NONE && ids && !id.equals(mirror.partition().topicId())) {
            error = Errors.INCONSISTENT_TOPIC_ID;
        }
        if (error != Errors.NONE) {
            mirror.lostLeader();
            mirror.partition().markStalled(SourceErrors.message(error, link.address(), mirror.topic()));
            return;
        }
        int number = mirror.partition().topicPartition().partition();
        topic.partitions().stream()
                .filter(partition -> partition.partitionIndex() == number)
                .findFirst()
                .ifPresent(partition -> {
                    if (partition.leaderId() < 0) {
                        mirror.lostLeader();
                        mirror.partition()
                                .markStalled(mirror.partition().topicPartition()
                                        + " currently has no leader at the source at " + link.address() + ".");
                        wanted = true;
                    } else if (partition.leaderEpoch() >= mirror.sourceEpoch()) {
                        mirror.setLeader(partition.leaderId(), partition.leaderEpoch());
                    } else {
                        wanted = true; // Stale metadata from a broker that has not seen the latest election.
                    }
                });
    }
}
