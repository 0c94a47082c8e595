package io.millrace.cli.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Utils;

/** The partitions without a usable leader, among the topics that the user may describe. Immutable. */
record PartitionLeaders(Set<TopicPartition> offline, Map<String, Integer> partitionCounts) {
    static final PartitionLeaders UNKNOWN = new PartitionLeaders(Set.of(), Map.of());

    /** An unresponsive leader counts as offline only without a quorum. Otherwise it is slow, or is about to be replaced. */
    static PartitionLeaders read(BrokerProbe probe, ClusterCheck cluster, MetadataRequest.Builder request) {
        Set<Integer> lost = cluster.quorumLost() ? cluster.unresponsive() : Set.of();
        Set<TopicPartition> offline = new HashSet<>();
        Map<String, Integer> counts = new HashMap<>();
        for (var response : ask(probe, cluster, request)) {
            for (var topic : ((MetadataResponse) response).data().topics()) {
                counts.put(topic.name(), topic.partitions().size());
                topic.partitions().stream()
                        .filter(partition -> partition.leaderId() < 0 || lost.contains(partition.leaderId()))
                        .forEach(
                                partition -> offline.add(new TopicPartition(topic.name(), partition.partitionIndex())));
            }
        }
        return new PartitionLeaders(Set.copyOf(offline), Map.copyOf(counts));
    }

    /** The broker that responded at first may have stopped during a long command. */
    private static Collection<AbstractResponse> ask(
            BrokerProbe probe, ClusterCheck cluster, MetadataRequest.Builder request) {
        var received = probe.ask(List.of(cluster.source()), request, 0).received();
        return (received.isEmpty() && !request.isAllTopics()
                        ? probe.ask(cluster.brokers(), request, 0).received()
                        : received)
                .values();
    }

    /** Returns the partition of an internal topic whose leader coordinates a group or a transactional ID. */
    Optional<TopicPartition> coordinatorOf(String topic, String key) {
        return Optional.ofNullable(partitionCounts.get(topic))
                .filter(count -> count > 0)
                .map(count -> new TopicPartition(topic, Utils.abs(key.hashCode()) % count));
    }
}
