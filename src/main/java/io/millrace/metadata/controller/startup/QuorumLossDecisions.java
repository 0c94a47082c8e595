package io.millrace.metadata.controller.startup;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerUnregistered;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Computes the metadata for recovering a cluster that has permanently lost the disks of most brokers. The survivors
 * become the whole cluster. Lost brokers stay in the replica assignments, so replacements with the same IDs and empty
 * log directories replicate everything.
 */
public final class QuorumLossDecisions {
    private QuorumLossDecisions() {}

    /**
     * The data that the surviving brokers lack.
     *
     * @param behind partitions whose surviving replicas were out of sync, so acknowledged records may be missing
     * @param gone partitions with no surviving replica, which restart empty
     */
    public record Losses(List<String> behind, List<String> gone) {
        public Losses {
            behind = List.copyOf(behind);
            gone = List.copyOf(gone);
        }
    }

    /** Skips the IDs that the lost brokers may have issued without this one, and removes those brokers. */
    public static Decision<Losses> recover(ClusterState state, Set<Integer> lost, RandomGenerator random) {
        List<MetadataChange> changes = new ArrayList<>(RollbackGaps.skip(state, random));
        ClusterState skipped = state.apply(changes);
        if (skipped.controllerEpoch() > 0) {
            // Counts as a use of the gaps. Otherwise a backup from before the next start would not skip again.
            changes.add(new ControllerElected(skipped.image().controllerId(), skipped.controllerEpoch() + 1));
        }
        Decision<Losses> removal = removeLostBrokers(skipped, lost);
        changes.addAll(removal.changes());
        return new Decision<>(changes, removal.reply());
    }

    /**
     * Removes the lost brokers.
     *
     * @param lost some, but not all, of the registered brokers
     */
    public static Decision<Losses> removeLostBrokers(ClusterState state, Set<Integer> lost) {
        List<Integer> left =
                new ArrayList<>(new TreeSet<>(state.image().brokers().keySet()));
        left.removeAll(lost);
        List<MetadataChange> changes = new ArrayList<>();
        lost.stream().sorted().forEach(node -> changes.add(new BrokerUnregistered(node)));
        List<String> behind = new ArrayList<>();
        List<String> gone = new ArrayList<>();
        for (TopicRegistration topic : state.image().topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.replicas().stream().noneMatch(lost::contains)) {
                    continue;
                }
                String name = topic.name() + "-" + partition.partition();
                List<Integer> copies =
                        partition.replicas().stream().filter(left::contains).toList();
                List<Integer> inSync =
                        copies.stream().filter(partition::isEligible).toList();
                PartitionRegistration recovered;
                if (copies.isEmpty()) {
                    gone.add(name);
                    List<Integer> heir = List.of(left.get(partition.partition() % left.size()));
                    // The heir has no log yet. It is elected once it reports an empty one.
                    recovered = partition.withReplicas(
                            heir, List.of(), PartitionRegistration.NO_LEADER, List.of(), List.of());
                } else {
                    if (inSync.isEmpty()) {
                        behind.add(name);
                    }
                    // The survivor's metadata may be stale, so the logs are better evidence than its ISR.
                    boolean compareLogs = copies.size() > 1;
                    List<Integer> isr = inSync.isEmpty() ? List.of(copies.get(0)) : inSync;
                    recovered = partition.withLeader(PartitionRegistration.NO_LEADER, compareLogs ? List.of() : isr);
                }
                changes.add(new PartitionChanged(topic.id(), recovered.withLossAccepted()));
            }
        }
        return new Decision<>(changes, new Losses(behind, gone));
    }
}
