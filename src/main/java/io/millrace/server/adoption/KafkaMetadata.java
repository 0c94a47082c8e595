package io.millrace.server.adoption;

import io.millrace.common.TopicPartition;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.imported.KafkaRecord;
import java.util.List;
import java.util.Map;

/**
 * The state in Kafka's metadata log at the time Kafka stopped. Immutable.
 *
 * @param source a fingerprint of the log; different files or sizes mean that Kafka has run since
 * @param topics the topics with the configs, leaders, epochs and replicas that they had in Kafka
 * @param configs the configs of all resources other than topics
 * @param nextProducerId the first producer ID that was never allocated
 * @param others all other records, one per live entity
 */
public record KafkaMetadata(
        String source,
        List<TopicRegistration> topics,
        Map<ConfigResource, Map<String, String>> configs,
        long nextProducerId,
        List<KafkaRecord> others) {
    public KafkaMetadata {
        topics = List.copyOf(topics);
        configs = Map.copyOf(configs);
        others = List.copyOf(others);
    }

    /** Returns the partitions whose data is only on other brokers; none for a single-broker cluster. */
    public List<TopicPartition> partitionsNotOn(int broker) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.replicas().contains(broker))
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
    }

    /**
     * The resource that configs belong to.
     *
     * @param type Kafka's code for the resource type
     * @param name empty for the cluster-wide broker defaults
     */
    public record ConfigResource(int type, String name) {
        static final int TOPIC = 2;
        static final int BROKER = 4;
        static final int CLIENT_METRICS = 16;
        static final int GROUP = 32;
    }
}
