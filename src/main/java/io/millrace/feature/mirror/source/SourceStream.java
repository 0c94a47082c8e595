package io.millrace.feature.mirror.source;

import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.MirrorOptions;
import io.millrace.metadata.controller.SourceLeaderEpoch;
import io.millrace.feature.mirror.runtime.MirroredPartition;
import io.millrace.feature.mirror.source.SourceFetchSender.Asked;
import io.millrace.partition.replica.FetchPoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches partitions from the brokers of a source cluster, on a dedicated thread. Other threads submit events; all
 * other state is confined to that thread.
 *
 * <p>Bounds: one request per connection, and {@link #budgetBytes} of records that are requested or not yet appended.
 */
final class SourceStream implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(SourceStream.class);

    /** The connections per broker for regular, multi-partition fetches. */
    private static final int LANES = 2;
    /** The additional connections per broker for fetching a lagging partition in parallel. Opened on demand. */
    private static final int SIDE_LANES = 6;

    private static final long POLL_MS = 100;
    private static final long SHORT_REST_MS = 100;
    private static final int LEAST_BYTES = 64 << 10;
    /** The budget is this fraction of the heap, where records wait until they are appended. */
    private static final int PART_OF_HEAP = 8;

    private static final int LEAST_BUDGET_BYTES = 16 << 20;

    private final MirrorLink link;
    private final SourceSettings settings;
    private final Consumer<SourceLeaderEpoch> terms;
    private final Time time = Time.SYSTEM;
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Map<MirroredPartition, MirrorFetchState> followed = new LinkedHashMap<>();
    private final Map<Integer, List<SourceConnection>> lanes = new HashMap<>();
    private final ApiVersions versions = new ApiVersions();
    private final long budgetBytes =
            Math.max(LEAST_BUDGET_BYTES, Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    private final FetchThrottle throttle = new FetchThrottle();
    private final SourceLeaders leaders;
    private final SourceResponseHandler answers;
    private final SourceFetchSender questions;
    private final ParallelFetcher aside;

    private volatile @Nullable NetworkClient client;
    private volatile boolean closed;
    private volatile Limit wantedLimit = new Limit(false, MirrorOptions.UNTHROTTLED);
    private int nextNode = 1_000_000;

    private record Limit(boolean paused, long maxBytesPerSecond) {}

    SourceStream(SourceSettings settings, Consumer<SourceLeaderEpoch> terms) {
        this.link = settings.link();
        this.settings = settings;
        this.terms = terms;
        this.leaders = new SourceLeaders(link, this::onLeaders, this::onUnreachable);
        this.answers = new SourceResponseHandler(link, leaders, time, this::tell);
        this.questions = new SourceFetchSender(versions, leaders);
        this.aside = new ParallelFetcher(questions, answers, leaders, this::leftBytes, time);
    }

    /** Runs a task on the stream's thread. Can be called from any thread. */
    void tell(Runnable event) {
        events.add(event);
        NetworkClient known = client;
        if (known != null) {
            known.wakeup();
        }
    }

    void follow(MirroredPartition partition) {
        tell(() -> {
            followed.put(partition, new MirrorFetchState(partition));
            leaders.look();
        });
    }

    void leave(MirroredPartition partition) {
        tell(() -> {
            MirrorFetchState left = followed.remove(partition);
            if (left != null) {
                left.next(null);
            }
        });
    }

    /** Sets the throttle, which takes effect before the next request. Can be called from any thread. */
    void limit(boolean paused, long maxBytesPerSecond) {
        wantedLimit = new Limit(paused, maxBytesPerSecond);
    }

    void close() {
        closed = true;
        tell(() -> {});
    }

    @Override
    public void run() {
        while (!closed) {
            try (Metrics metrics = new Metrics();
                    NetworkClient opened = open(metrics)) {
                client = opened;
                lanes.clear();
                while (!closed) {
                    turn(opened);
                }
            } catch (KafkaException unusable) {
                onUnreachable(SourceErrors.trouble(link.address(), unusable).sentence());
                pause();
            } catch (RuntimeException broken) {
                log.error("Restarting link {} after an internal error", link.name(), broken);
                pause();
            } finally {
                client = null;
            }
        }
    }

    /** Without a network client there is nothing to poll, but events are still processed. */
    private void pause() {
        followed.values().forEach(mirror -> {
            mirror.asked(false);
            mirror.restUntil(0);
        });
        long until = time.milliseconds() + SourceResponseHandler.TROUBLE_REST_MS;
        while (!closed && time.milliseconds() < until) {
            happen();
            time.sleep(POLL_MS);
        }
    }

    private NetworkClient open(Metrics metrics) {
        AdminClientConfig config = new AdminClientConfig(settings.read());
        ManualMetadataUpdater nodes = new ManualMetadataUpdater(leaders.firstNodes(config));
        return ClientUtils.createNetworkClient(
                config,
                config.getList(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(CommonClientConfigs.CLIENT_ID_CONFIG),
                metrics,
                "mirror",
                new LogContext("[mirror " + link.name() + "] "),
                versions,
                time,
                1,
                SourceFetchSender.TIMEOUT_MS,
                null,
                nodes,
                new DefaultHostResolver(),
                null,
                null);
    }

    private void happen() {
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
    }

    private void turn(NetworkClient network) {
        happen();
        long nowMs = time.milliseconds();
        Limit limit = wantedLimit;
        throttle.set(limit.paused(), limit.maxBytesPerSecond());
        leaders.ask(network, followed.values(), nowMs);
        followed.values().stream().filter(mirror -> mirror.isLost(nowMs)).forEach(this::locate);
        Map<Integer, List<MirrorFetchState>> ready = new HashMap<>();
        for (MirrorFetchState mirror : followed.values()) {
            if (throttle.allowsRequest(nowMs) && mirror.isReady(nowMs) && isInTerm(mirror, nowMs)) {
                ready.computeIfAbsent(mirror.broker(), broker -> new ArrayList<>())
                        .add(mirror);
            }
        }
        ready.forEach((broker, mirrors) -> fetch(network, broker, mirrors, nowMs));
        network.poll(POLL_MS, nowMs);
    }

    private void locate(MirrorFetchState mirror) {
        mirror.asked(true);
        mirror.partition()
                .locate(point -> tell(() -> {
                    mirror.asked(false);
                    mirror.next(point.orElse(null));
                    if (point.isEmpty()) {
                        mirror.restUntil(time.milliseconds() + SHORT_REST_MS);
                    }
                }));
    }

    /** Records of a leader epoch are fetched only once the local partition has reached that epoch. */
    private boolean isInTerm(MirrorFetchState mirror, long nowMs) {
        FetchPoint next = mirror.next();
        if (next == null || next.leaderEpoch() >= mirror.sourceEpoch()) {
            return next != null;
        }
        terms.accept(new SourceLeaderEpoch(
                mirror.partition().topicId(),
                mirror.partition().topicPartition().partition(),
                mirror.sourceEpoch()));
        mirror.restUntil(nowMs + SHORT_REST_MS);
        return false;
    }

    // ---- fetching

    private void fetch(NetworkClient network, int broker, List<MirrorFetchState> mirrors, long nowMs) {
        List<SourceConnection> ofBroker = lanes.computeIfAbsent(broker, this::lanesTo);
        if (ofBroker.isEmpty()) {
            lanes.remove(broker);
            leaders.look();
            return;
        }
        Map<SourceConnection, List<MirrorFetchState>> byLane = new LinkedHashMap<>();
        mirrors.sort(Comparator.comparingLong(MirrorFetchState::served));
        for (MirrorFetchState mirror : mirrors) {
            SourceConnection lane = ofBroker.get(
                    Math.floorMod(mirror.partition().topicPartition().hashCode(), LANES));
            if (throttle.isThrottled()) {
                mirror.plainUntil(nowMs + POLL_MS); // Parallel fetches would only exceed the throttle.
            }
            boolean free = !lane.isBusy() || !mirror.pieces().isEmpty();
            if (free && !aside.fetch(network, ofBroker.subList(LANES, ofBroker.size()), mirror, nowMs)) {
                byLane.computeIfAbsent(lane, first -> new ArrayList<>()).add(mirror);
            }
        }
        byLane.forEach((lane, some) -> {
            if (lane.isBusy()) {
                return;
            }
            if (network.ready(lane.node(), nowMs)) {
                send(network, lane, some, nowMs);
            } else if (network.connectionFailed(lane.node())) {
                AuthenticationException refused = network.authenticationException(lane.node());
                onUnreachable(
                        refused == null
                                ? "Broker %d of the source at %s is unreachable from this broker at %s:%d."
                                        .formatted(
                                                broker,
                                                link.address(),
                                                lane.node().host(),
                                                lane.node().port())
                                : SourceErrors.sentence(link.address(), refused),
                        some);
                leaders.look();
            }
        });
    }

    private List<SourceConnection> lanesTo(int broker) {
        Node node = leaders.node(broker);
        List<SourceConnection> made = new ArrayList<>(LANES + SIDE_LANES);
        for (int lane = 0; node != null && lane < LANES + SIDE_LANES; lane++) {
            made.add(new SourceConnection(broker, new Node(nextNode++, node.host(), node.port())));
        }
        return made;
    }

    /** Returns the remaining fetch budget. */
    private long leftBytes() {
        long here = followed.values().stream()
                .mapToLong(mirror -> mirror.unappliedBytes() + mirror.pieces().heldBytes())
                .sum();
        return budgetBytes
                - here
                - lanes.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(SourceConnection::askedBytes)
                        .sum();
    }

    private void send(NetworkClient network, SourceConnection lane, List<MirrorFetchState> mirrors, long nowMs) {
        int maxBytes = (int) Math.min(lane.wantedBytes(), leftBytes());
        if (maxBytes < LEAST_BYTES) {
            return; // Wait until some records have been appended.
        }
        List<Asked> wanted = new ArrayList<>(mirrors.size());
        for (MirrorFetchState mirror : mirrors) {
            FetchPoint point = mirror.next();
            if (point != null) {
                wanted.add(new Asked(mirror, point));
            }
        }
        questions.ask(
                network,
                lane,
                wanted,
                throttle.maxRequestBytes(maxBytes),
                nowMs,
                (response, found) -> answered(network, lane, wanted, response, found));
    }

    private void answered(
            NetworkClient network,
            SourceConnection lane,
            List<Asked> wanted,
            ClientResponse response,
            Map<Asked, FetchResponseData.PartitionData> found) {
        if (!response.hasResponse()) {
            lane.failed();
            leaders.look();
            if (response.versionMismatch() != null) {
                onUnreachable(SourceErrors.sentence(link.address(), response.versionMismatch()));
            }
            return;
        }
        int sizeBytes = 0;
        for (Map.Entry<Asked, FetchResponseData.PartitionData> entry : found.entrySet()) {
            Asked question = entry.getKey();
            if (!throttle.isPaused() && followed.get(question.mirror().partition()) == question.mirror()) {
                sizeBytes += answers.take(network, lane, question.mirror(), question.point(), entry.getValue());
            }
        }
        lane.answered(sizeBytes);
        throttle.received(sizeBytes, time.milliseconds());
        Errors error = ((FetchResponse) response.responseBody()).error();
        if (error != Errors.NONE) {
            onUnreachable(
                    SourceErrors.sentence(link.address(), error.exception()),
                    wanted.stream().map(Asked::mirror).toList());
        }
    }

    // ---- source cluster state

    private void onLeaders() {
        lanes.entrySet().removeIf(entry -> {
            Node now = leaders.node(entry.getKey());
            return entry.getValue().stream()
                    .noneMatch(lane -> now != null
                            && lane.node().host().equals(now.host())
                            && lane.node().port() == now.port());
        });
    }

    private void onUnreachable(String why) {
        onUnreachable(why, List.copyOf(followed.values()));
    }

    private void onUnreachable(String why, List<MirrorFetchState> mirrors) {
        mirrors.forEach(mirror -> mirror.partition().stalls(why));
    }
}
