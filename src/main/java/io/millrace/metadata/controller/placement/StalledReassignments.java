package io.millrace.metadata.controller.placement;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.controller.replica.ReplicaRemoval;
import java.util.Optional;

/** Finds the reassignments in progress that cannot complete until a broker starts. Immutable. */
public final class StalledReassignments {
    private final ClusterImage image;
    private final PlacementPlanner planner;
    private final ReplicaPolicy defaults;

    public StalledReassignments(BrokerConfig config, ClusterImage image) {
        this.image = image;
        this.planner = PlacementPlanner.of(image);
        this.defaults = ReplicaPolicy.defaults(config, image);
    }

    /** Counts those that remove a replica from the broker. */
    public int countLeaving(int nodeId) {
        return (int) image.topicsByName().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.removing().contains(nodeId)
                                && reason(topic, partition).isPresent()))
                .count();
    }

    /** Returns why the reassignment of a partition is stalled; empty if it is not. */
    Optional<String> reason(TopicRegistration topic, PartitionRegistration partition) {
        if (!partition.hasLeader()) {
            return Optional.of(PlacementPlanner.NO_LEADER);
        }
        int minimum = defaults.of(topic).minInsyncReplicas();
        return ReplicaRemoval.awaited(partition, partition.targetReplicas(), minimum).stream()
                .filter(node -> !planner.isActive(node))
                .findFirst()
                .map(
                        down -> "A reassignment is waiting for broker " + down
                                + ", which is down. Start it, or cancel the reassignment on the console's Partitions page or with 'millrace partition reassign TOPIC --cancel'.");
    }
}
