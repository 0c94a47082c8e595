package io.millrace.metadata;

import io.millrace.common.Invariants;
import io.millrace.common.OperationError;
import java.util.List;
import java.util.Optional;

/**
 * The metadata of one partition. Immutable.
 *
 * <p>Invariants: the leader, if there is one, is in the ISR. The ISR is a subset of the replicas and is never empty, so
 * the last in-sync replica is remembered while it is down.
 *
 * @param leader the leader's node ID, or {@link #NO_LEADER}
 * @param leaderEpoch incremented on every leader change; written into record batches
 * @param partitionEpoch incremented on every change to this registration; used for compare-and-set
 * @param replicas node IDs, preferred leader first; during a reassignment, the replicas being removed come last
 * @param adding the replicas that a reassignment is adding
 * @param removing the replicas to remove once the added ones are in sync
 */
public record PartitionRegistration(
        int partition,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> adding,
        List<Integer> removing) {
    public static final int NO_LEADER = -1;

    public PartitionRegistration {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
    }

    /** Creates a partition with no reassignment in progress. */
    public PartitionRegistration(
            int partition, int leader, int leaderEpoch, int partitionEpoch, List<Integer> replicas, List<Integer> isr) {
        this(partition, leader, leaderEpoch, partitionEpoch, replicas, isr, List.of(), List.of());
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /**
     * Returns the ISR size required for acks=all: {@code min.insync.replicas}, capped at the replication factor. As in
     * Kafka, a topic with fewer replicas than that config remains writable. It also does while it is moved: a
     * replica and its replacement count as one.
     */
    public int effectiveMinIsr(int minInsyncReplicas) {
        return Math.min(minInsyncReplicas, replicas.size() - Math.min(adding.size(), removing.size()));
    }

    /** Returns the error for a partition without a leader; empty if it has one. */
    public Optional<OperationError> noLeaderError(String topic) {
        return hasLeader()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        OperationError.Reason.LEADER_NOT_AVAILABLE,
                        topic + "-" + partition + " has had no leader since leader epoch " + leaderEpoch
                                + ": none of its in-sync replicas " + isr
                                + " is available; start one of these brokers"));
    }

    /** Returns whether a reassignment is in progress. */
    public boolean reassigning() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Returns the first of the {@link #targetReplicas}. */
    public int preferredLeader() {
        return (removing.isEmpty() ? replicas : targetReplicas()).get(0);
    }

    /** Returns the replicas after the reassignment completes, preferred leader first. */
    public List<Integer> targetReplicas() {
        return replicas.stream().filter(node -> !removing.contains(node)).toList();
    }

    /** Returns a copy with the same leader and the given ISR. */
    public PartitionRegistration withIsr(List<Integer> changed) {
        Invariants.check(!changed.isEmpty(), "the ISR of partition %d would be empty", partition);
        return new PartitionRegistration(
                partition, leader, leaderEpoch, partitionEpoch + 1, replicas, changed, adding, removing);
    }

    /** Returns a copy with a new leader epoch and the given leader, which may be {@link #NO_LEADER}. */
    public PartitionRegistration withLeader(int elected, List<Integer> changedIsr) {
        Invariants.check(
                !changedIsr.isEmpty() && (elected == NO_LEADER || changedIsr.contains(elected)),
                "broker %s is not in the ISR %s",
                elected,
                changedIsr);
        return new PartitionRegistration(
                partition, elected, leaderEpoch + 1, partitionEpoch + 1, replicas, changedIsr, adding, removing);
    }

    /**
     * Returns a copy with the same leader and the leader epoch after {@code lastEpoch}, an epoch that the metadata did
     * not know.
     */
    public PartitionRegistration withEpochAfter(int lastEpoch) {
        return new PartitionRegistration(
                partition, leader, lastEpoch + 1, partitionEpoch + 1, replicas, isr, adding, removing);
    }

    /** Returns a copy with the given replicas. Increments the leader epoch if the leader changes. */
    public PartitionRegistration withReplicas(
            List<Integer> changed,
            List<Integer> changedIsr,
            int nowLeader,
            List<Integer> nowAdding,
            List<Integer> nowRemoving) {
        Invariants.check(
                !changedIsr.isEmpty() && changed.containsAll(changedIsr),
                "ISR %s is not a subset of the replicas %s",
                changedIsr,
                changed);
        int epoch = nowLeader == leader ? leaderEpoch : leaderEpoch + 1;
        return new PartitionRegistration(
                partition, nowLeader, epoch, partitionEpoch + 1, changed, changedIsr, nowAdding, nowRemoving);
    }
}
