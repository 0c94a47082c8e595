package io.millrace.metadata.controller.placement;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The removal of a lost broker's ID from all replica assignments, where quorum recovery leaves it for a replacement.
 * Immutable.
 *
 * @param replaced the partitions that get a new replica on another broker
 * @param reduced the partitions whose replication factor drops, because no other broker can take a replica
 */
public record BrokerRetirement(List<String> replaced, List<String> reduced) {
    public BrokerRetirement {
        replaced = List.copyOf(replaced);
        reduced = List.copyOf(reduced);
    }

    /** Retires an ID that is no longer registered. No replica of another broker is removed. */
    public static Outcome<BrokerRetirement> plan(ClusterImage image, int nodeId, Consumer<MetadataChange> changes) {
        if (image.brokers().containsKey(nodeId)) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Broker %s is registered in the cluster. Use 'millrace broker drain' and 'millrace broker remove'."
                            .formatted(nodeId));
        }
        PlacementPlanner planner = PlacementPlanner.of(image);
        BrokerCounts counts = BrokerCounts.of(image);
        List<String> replaced = new ArrayList<>();
        List<String> reduced = new ArrayList<>();
        List<MetadataChange> planned = new ArrayList<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (!partition.replicas().contains(nodeId)) {
                    continue;
                }
                String name = topic.name() + "-" + partition.partition();
                if (!partition.isr().containsAll(partition.adding())
                        && image.brokers().keySet().containsAll(partition.adding())) {
                    return Outcome.refused(
                            Reason.INVALID_REQUEST,
                            "Partition %s is being reassigned. Try again when its new replicas are in sync."
                                    .formatted(name));
                }
                if (!partition.hasLeader() || partition.leader() == nodeId) {
                    return Outcome.refused(
                            Reason.INVALID_REQUEST,
                            "Partition %s has no leader. Start its surviving replicas, or elect a leader on its page in the console or with 'millrace partition elect --unclean', and then try again."
                                    .formatted(name));
                }
                List<Integer> kept = replace(partition.replicas(), nodeId, List.of());
                List<Integer> chosen =
                        planner.extend(kept, partition.targetReplicas().size(), planner.eligible(), counts::replicasOn);
                List<Integer> added = chosen.subList(kept.size(), chosen.size());
                if (!planner.available().containsAll(added)) {
                    return Outcome.refused(
                            Reason.INVALID_REQUEST,
                            "Broker %s is down, and partition %s needs it for its number of replicas or racks. Start it, or drain and remove it, and then try again."
                                    .formatted(added.get(0), name));
                }
                counts.move(partition.targetReplicas(), chosen);
                (added.isEmpty() ? reduced : replaced).add(name);
                planned.add(new PartitionChanged(topic.id(), replace(partition, nodeId, added)));
            }
        }
        if (planned.isEmpty()) {
            return Outcome.refused(
                    Reason.BROKER_ID_NOT_REGISTERED,
                    "No partition lists broker %s as a replica, so there is nothing to retire.".formatted(nodeId));
        }
        planned.forEach(changes);
        return Outcome.done(new BrokerRetirement(replaced, reduced));
    }

    /** A reassignment to the lost broker can never complete, so the replicas that it would have removed are kept. */
    private static PartitionRegistration replace(PartitionRegistration partition, int lost, List<Integer> added) {
        return partition.withReplicas(
                replace(partition.replicas(), lost, added),
                replace(partition.isr(), lost, List.of()),
                partition.leader(),
                replace(partition.adding(), lost, added),
                partition.removing().contains(lost) ? replace(partition.removing(), lost, List.of()) : List.of());
    }

    private static List<Integer> replace(List<Integer> nodes, int lost, List<Integer> added) {
        return Stream.concat(nodes.stream().filter(node -> node != lost), added.stream())
                .toList();
    }
}
