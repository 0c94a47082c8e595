package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Finds two changes that Kafka's consumer misses. It continues at its old offsets in a new topic of the same name. It also
 * prefers an open connection for its metadata, so it asks a frozen leader for its successor. Confined to its command.
 */
public final class TopicWatch {
    private static final int LEADER_CHECK_TIMEOUT_MS = 2_000;

    private final ClientOptions client;
    private final List<Node> bootstrap;
    private final MetadataRequest.Builder request;

    /** The first ID that was seen for each topic. */
    private final Map<String, Uuid> ids = new HashMap<>();

    private final Map<TopicPartition, Integer> leaderEpochs = new HashMap<>();
    private final Set<TopicPartition> partitions = new HashSet<>();
    private List<Node> brokers = List.of();
    private boolean hasNewLeaders;
    private boolean isVerified;

    TopicWatch(ClientOptions client, List<Node> bootstrap, Set<String> topics) {
        this.client = client;
        this.bootstrap = bootstrap;
        this.request = new MetadataRequest.Builder(List.copyOf(topics), false);
        verify();
    }

    /** Returns the IDs of the topics that exist, unless the brokers are too old to report them. */
    public Map<String, Uuid> ids() {
        return Map.copyOf(ids);
    }

    /** Returns the partitions that have had a leader in any response, including those that were added since the first. */
    public Set<TopicPartition> partitions() {
        return Collections.unmodifiableSet(partitions);
    }

    /**
     * Fails if a topic was deleted, whether or not it exists again.
     *
     * @return false if that is unknown, because no broker has responded
     */
    public boolean verify() {
        isVerified = refresh(client.timeoutMs()) || ids.isEmpty();
        return isVerified;
    }

    /** Like {@link #verify}, but asks only if a consumer has new metadata, or if the last result is unknown. */
    public boolean verifyIf(boolean hasNewMetadata) {
        return (isVerified && !hasNewMetadata) || verify();
    }

    /** Returns whether a leader was elected since this last returned true. New clients then start at a broker that knows it. */
    public boolean takeNewLeaders() {
        refresh(LEADER_CHECK_TIMEOUT_MS);
        boolean found = hasNewLeaders;
        hasNewLeaders = false;
        return found;
    }

    /** Asks all brokers, because any one may be frozen or lag behind. Returns the responses in the order of their arrival. */
    public Map<Node, AbstractResponse> ask(AbstractRequest.Builder<?> question, int timeoutMs) {
        Map<Node, AbstractResponse> responses = client.outages().ask(brokers, question, timeoutMs);
        return responses.isEmpty() ? client.outages().ask(bootstrap, question, timeoutMs) : responses;
    }

    private boolean refresh(int timeoutMs) {
        Map<Node, AbstractResponse> responses = ask(request, timeoutMs);
        responses.forEach((broker, response) -> learn(broker, (MetadataResponse) response));
        for (String topic : ids.keySet()) {
            if (!responses.isEmpty() && responses.values().stream().allMatch(response -> lacks(response, topic))) {
                throw CommandFailure.failed("Topic " + topic + " was deleted during the read.");
            }
        }
        return !responses.isEmpty();
    }

    private static boolean lacks(AbstractResponse response, String topic) {
        MetadataResponse metadata = (MetadataResponse) response;
        return !metadata.brokers().isEmpty() && metadata.errors().get(topic) == Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private void learn(Node broker, MetadataResponse response) {
        brokers = List.copyOf(response.brokers());
        boolean lags = false;
        for (var topic : response.data().topics()) {
            Uuid id = topic.topicId();
            if (!id.equals(Uuid.ZERO_UUID)
                    && !ids.computeIfAbsent(topic.name(), name -> id).equals(id)) {
                throw CommandFailure.failed("Topic " + topic.name() + " was deleted and created again during the read."
                        + " No record of the new topic was printed. To read it, run the command again.");
            }
            for (var partition : topic.partitions()) {
                TopicPartition key = new TopicPartition(topic.name(), partition.partitionIndex());
                int known = leaderEpochs.computeIfAbsent(key, first -> partition.leaderEpoch());
                if (partition.leaderId() >= 0) {
                    partitions.add(key);
                }
                if (partition.leaderId() >= 0 && partition.leaderEpoch() > known) {
                    leaderEpochs.put(key, partition.leaderEpoch());
                    hasNewLeaders = true;
                }
                lags |= partition.leaderEpoch() < known;
            }
        }
        if (hasNewLeaders && !lags) {
            client.bootstrapAt(broker);
        }
    }
}
