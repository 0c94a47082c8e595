package io.millrace.metadata.controller.placement;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A proposed reassignment that balances partitions across brokers, first within each topic and then overall. Immutable.
 * Creating one moves nothing.
 */
public record RebalanceProposal(List<Move> moves) {
    public RebalanceProposal {
        moves = List.copyOf(moves);
    }

    /** A partition, identified by topic name and index. Immutable. */
    public record PartitionName(String topic, int partition) {}

    /**
     * A partition with its replicas before and after, preferred leader first. Immutable.
     *
     * @param leader the current leader, or {@link PartitionRegistration#NO_LEADER}
     */
    public record Move(PartitionName partition, int leader, List<Integer> from, List<Integer> to) {
        public Move {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }

    /** Returns the brokers eligible for new replicas: those that are up and neither draining nor cordoned. */
    public static List<Integer> candidates(ClusterImage image) {
        return PlacementPlanner.of(image).available();
    }

    /**
     * Computes a proposal for the given partitions, ignoring those that do not exist. A partition stays in place if it
     * needs more replicas than there are brokers, or if it has no leader to replicate from.
     *
     * @param brokers the candidate brokers
     * @param replicaCount the target replication factor; empty to keep each partition's current one
     */
    public static RebalanceProposal of(
            ClusterImage image, List<PartitionName> places, List<Integer> brokers, Optional<Integer> replicaCount) {
        ReplicaBalancer spread = new ReplicaBalancer(image, brokers);
        List<ReplicaBalancer.Assignment> chosen = new ArrayList<>();
        List<Move> staying = new ArrayList<>();
        Set<PartitionName> wanted = new HashSet<>(places);
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                PartitionName place = new PartitionName(topic.name(), partition.partition());
                List<Integer> now = partition.targetReplicas();
                boolean moves = partition.hasLeader() && replicaCount.orElse(now.size()) <= brokers.size();
                if (wanted.contains(place) && moves) {
                    chosen.add(new ReplicaBalancer.Assignment(place, partition));
                    continue;
                }
                spread.count(topic.name(), now);
                if (wanted.contains(place)) {
                    staying.add(new Move(place, partition.leader(), now, now));
                }
            }
        }
        chosen.sort(Comparator.comparing((ReplicaBalancer.Assignment each) -> each.topic())
                .thenComparingInt(each -> each.partition().partition()));
        chosen.forEach(each -> spread.assignInitial(
                each, replicaCount.orElse(each.before().targetReplicas().size())));
        spread.balance(chosen);
        Stream<Move> moving = chosen.stream()
                .map(each -> new Move(
                        each.partition(), each.before().leader(), each.before().targetReplicas(), each.replicas()));
        return new RebalanceProposal(Stream.concat(moving, staying.stream())
                .sorted(Comparator.comparing((Move each) -> each.partition().topic())
                        .thenComparingInt(each -> each.partition().partition()))
                .toList());
    }
}
