package io.millrace.feature.iceberg.replication;

import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.feature.iceberg.runtime.TableUpdater;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.Comparator;
import java.util.List;

/**
 * Assigns a table's files to the replicas of one partition, so that whatever moves replicas also moves the files, under
 * the same rack rules. Thread-safe because it has no state.
 */
public final class FileReplicaPlacement implements TableUpdater.ReplicaPlacement {
    private final ClusterView cluster;
    private final int nodeId;

    public FileReplicaPlacement(ClusterView cluster, int nodeId) {
        this.cluster = cluster;
        this.nodeId = nodeId;
    }

    /**
     * Returns the brokers that must store the table's files. A table that has outlived its topic follows its coordinator's
     * partition. The list is empty only while this broker's metadata has neither.
     */
    static List<Integer> assigned(ClusterImage image, TableFileSet table) {
        return image.topic(table.topic())
                .map(FileReplicaPlacement::followedPartition)
                .or(() -> image.topic(InternalTopics.TABLES)
                        .map(TopicRegistration::partitions)
                        .map(shards -> shards.get(ShardHash.partitionOf(table.name(), shards.size()))))
                .map(PartitionRegistration::replicas)
                .orElse(List.of());
    }

    /** Returns the first of the partitions with the highest replication factor, which is normally partition 0. */
    private static PartitionRegistration followedPartition(TopicRegistration topic) {
        return topic.partitions().stream()
                .reduce((first, next) ->
                        next.targetReplicas().size() > first.targetReplicas().size() ? next : first)
                .orElseThrow();
    }

    /** Other brokers stand in for assigned brokers that are down, until those have fetched the file. */
    @Override
    public List<Integer> replicasFor(TopicId topic) {
        ClusterImage image = cluster.image();
        List<Integer> assigned = image.topic(topic)
                .map(found -> followedPartition(found).targetReplicas())
                .orElse(List.of(nodeId));
        return image.brokers().values().stream()
                .filter(broker -> broker.active() && broker.nodeId() != nodeId)
                .filter(broker -> assigned.contains(broker.nodeId()) || !(broker.draining() || broker.controllerOnly()))
                .map(BrokerRegistration::nodeId)
                .sorted(Comparator.comparing((Integer id) -> !assigned.contains(id))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(assigned.size() - 1L)
                .toList();
    }
}
