package io.millrace.cli.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** A plan for moving the replicas off one broker. Effectively immutable: its lists are never modified. */
final class ReplicaDrainPlan {
    private final Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    private final List<String> unmovable = new ArrayList<>();
    private final List<String> offline = new ArrayList<>();
    private final List<String> inProgress = new ArrayList<>();

    /**
     * Computes the plan.
     *
     * @param running the brokers that can take replicas; may include the broker being drained
     * @param moving the partitions that are already being reassigned
     */
    ReplicaDrainPlan(int node, Collection<TopicDescription> topics, Set<Integer> running, Set<TopicPartition> moving) {
        Map<Integer, Integer> load = new HashMap<>();
        running.stream().filter(other -> other != node).forEach(other -> load.put(other, 0));
        topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .forEach(replica -> load.computeIfPresent(replica.id(), (id, count) -> count + 1));
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                List<Integer> replicas =
                        partition.replicas().stream().map(Node::id).toList();
                TopicPartition name = new TopicPartition(topic.name(), partition.partition());
                if (replicas.contains(node) && moving.contains(name)) {
                    inProgress.add(name.toString());
                } else if (replicas.contains(node)) {
                    planPartition(node, name, partition, replicas, load);
                }
            }
        }
    }

    private void planPartition(
            int node,
            TopicPartition partition,
            TopicPartitionInfo state,
            List<Integer> replicas,
            Map<Integer, Integer> load) {
        Set<Integer> free = new HashSet<>(load.keySet());
        replicas.forEach(free::remove);
        Optional<Integer> home = free.stream()
                .min(Comparator.<Integer>comparingInt(other -> load.getOrDefault(other, 0))
                        .thenComparingInt(other -> other));
        if (state.leader() == null) {
            offline.add(partition.toString());
        } else if (home.isEmpty()) {
            unmovable.add(partition.toString());
        } else {
            load.merge(home.get(), 1, Integer::sum);
            moves.put(
                    partition,
                    Optional.of(new NewPartitionReassignment(replicas.stream()
                            .map(replica -> replica == node ? home.get() : replica)
                            .toList())));
        }
    }

    /** Returns the new assignments of the partitions that can be moved. */
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves() {
        return moves;
    }

    /** Returns the partitions that are already being reassigned. */
    List<String> inProgress() {
        return inProgress;
    }

    /** Returns the partitions that cannot move because every other running broker has a replica. */
    List<String> unmovable() {
        return unmovable;
    }

    /** Returns the partitions that cannot move because no in-sync replica is available. */
    List<String> offline() {
        return offline;
    }
}
