package io.millrace.feature.iceberg.runtime;

import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the replicas of a table's files: the next active brokers by node ID, up to the topic's replication factor.
 * Thread-safe because it has no state.
 */
public final class FileReplicaPlacement implements TableUpdater.ReplicaPlacement {
    private final ClusterView cluster;
    private final int nodeId;

    public FileReplicaPlacement(ClusterView cluster, int nodeId) {
        this.cluster = cluster;
        this.nodeId = nodeId;
    }

    @Override
    public List<Integer> replicasFor(TopicId topic) {
        ClusterImage image = cluster.image();
        int wanted = image.topic(topic)
                .map(found -> found.partitions().get(0).replicas().size())
                .orElse(1);
        return image.brokers().values().stream()
                .filter(node -> node.active() && !node.draining())
                .map(BrokerRegistration::nodeId)
                .filter(id -> id != nodeId)
                .sorted(Comparator.comparing((Integer id) -> id < nodeId).thenComparing(Comparator.naturalOrder()))
                .limit(wanted - 1L)
                .toList();
    }
}
