package io.millrace.metadata.controller.placement;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Plans the next reassignments that move replicas off draining brokers. Confined to the decision that creates it. */
public final class DrainPlan {
    private final ClusterImage image;
    private final ReplicaPlacement placement;
    private final Map<Integer, Integer> replicaCounts = new HashMap<>();
    private int moving;

    public DrainPlan(ClusterImage image) {
        this.image = image;
        this.placement = new ReplicaPlacement(image);
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                partition.replicas().forEach(node -> replicaCounts.merge(node, 1, Integer::sum));
                moving += partition.reassigning() ? 1 : 0;
            }
        }
    }

    /**
     * Returns reassignments for partitions that are not already moving, keeping at most {@code maxMoving} in progress.
     */
    public List<MetadataChange> next(int maxMoving) {
        List<MetadataChange> moves = new ArrayList<>();
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (moving + moves.size() >= maxMoving) {
                    return moves;
                }
                PartitionRegistration moved = moved(partition);
                if (!moved.equals(partition)) {
                    moves.add(new PartitionChanged(topic.id(), moved));
                }
            }
        }
        return moves;
    }

    private PartitionRegistration moved(PartitionRegistration partition) {
        if (partition.reassigning() || !partition.hasLeader()) {
            return partition;
        }
        List<Integer> target = new ArrayList<>(partition.replicas());
        List<Integer> adding = new ArrayList<>();
        List<Integer> removing = new ArrayList<>();
        for (int leaving : partition.replicas()) {
            if (draining(leaving)) {
                placement.chooseExtraReplica(target, replicaCounts).ifPresent(home -> {
                    target.set(target.indexOf(leaving), home);
                    replicaCounts.merge(home, 1, Integer::sum);
                    adding.add(home);
                    removing.add(leaving);
                });
            }
        }
        if (adding.isEmpty()) {
            return partition;
        }
        target.addAll(removing);
        return partition.withReplicas(target, partition.isr(), partition.leader(), adding, removing);
    }

    private boolean draining(int node) {
        BrokerRegistration broker = image.brokers().get(node);
        return broker != null && broker.draining();
    }
}
