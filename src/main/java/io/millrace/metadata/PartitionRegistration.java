package io.millrace.metadata;

import io.millrace.common.Invariants;
import io.millrace.common.OperationError;
import io.millrace.common.WrappingEpoch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The metadata of one partition. Immutable.
 *
 * <p>Invariants: the leader, if there is one, is in the ISR. The ISR is a subset of the replicas. Its last members stay
 * in it while they are down, so it is empty only if they may have lost records. The ELR and the ISR are disjoint.
 *
 * @param leader the leader's node ID, or {@link #NO_LEADER}
 * @param leaderEpoch incremented on every leader change and whenever a replica is removed; written into record batches
 * @param partitionEpoch incremented on every change to this registration; used for compare-and-set
 * @param replicas node IDs, preferred leader first; during a reassignment, the replicas being removed come last
 * @param adding the replicas that a reassignment is adding; also in {@code removing} if its target has changed since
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
        List<Integer> removing,
        ElectionState election) {
    public static final int NO_LEADER = -1;

    public PartitionRegistration {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        election = election.restrictedTo(replicas, isr, leader != NO_LEADER);
    }

    /** Creates a partition with no election state. */
    public PartitionRegistration(
            int partition,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> adding,
            List<Integer> removing) {
        this(partition, leader, leaderEpoch, partitionEpoch, replicas, isr, adding, removing, ElectionState.NONE);
    }

    /** Creates a partition with no reassignment in progress. */
    public PartitionRegistration(
            int partition, int leader, int leaderEpoch, int partitionEpoch, List<Integer> replicas, List<Integer> isr) {
        this(partition, leader, leaderEpoch, partitionEpoch, replicas, isr, List.of(), List.of());
    }

    public int nextPartitionEpoch() {
        return WrappingEpoch.next(partitionEpoch);
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /** See {@link ElectionState#elr}. */
    public List<Integer> elr() {
        return election.elr();
    }

    /** See {@link ElectionState#uncleanEpoch}. */
    public int uncleanEpoch() {
        return election.uncleanEpoch();
    }

    /** Returns whether a replica is known to have every committed record. */
    public boolean isEligible(int nodeId) {
        return isr.contains(nodeId) || elr().contains(nodeId);
    }

    /** Returns whether the partition is offline until this replica gets its log back, or an operator accepts the loss. */
    public boolean awaitsLogOf(int nodeId) {
        return eligibleReplicas().isEmpty() && election.lostLogs().contains(nodeId);
    }

    /** Returns the ISR followed by the ELR. */
    public List<Integer> eligibleReplicas() {
        return elr().isEmpty()
                ? isr
                : Stream.concat(isr.stream(), elr().stream()).toList();
    }

    /**
     * Returns the ISR size required for acks=all: {@code min.insync.replicas}, capped at the replication factor. As in
     * Kafka, a topic with fewer replicas than that config remains writable. Replicas that a reassignment adds count
     * only once it has completed.
     */
    public int effectiveMinIsr(int minInsyncReplicas) {
        return Math.min(minInsyncReplicas, replicas.size() - adding.size());
    }

    /** Returns the error for a partition without a leader; empty if it has one. */
    public Optional<OperationError> noLeaderError(String topic) {
        return hasLeader()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        OperationError.Reason.LEADER_NOT_AVAILABLE,
                        topic + "-" + partition + " has had no leader since leader epoch " + leaderEpoch + ": "
                                + offlineReason()));
    }

    private String offlineReason() {
        return eligibleReplicas().isEmpty()
                ? "none of its replicas " + replicas
                        + " is known to have every committed record; start all of these brokers with their log directories,"
                        + " or elect a leader on the partition's page in the console or with 'millrace partition elect --unclean'"
                : "none of its in-sync replicas " + eligibleReplicas() + " is available; start one of these brokers";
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

    /** Returns the replicas from before the reassignment. */
    public List<Integer> originalReplicas() {
        return replicas.stream().filter(node -> !adding.contains(node)).toList();
    }

    /** Records that the current leader epoch may lack committed records. */
    public PartitionRegistration withLossAccepted() {
        return withElection(new ElectionState(List.of(), leaderEpoch, List.of(), List.of()));
    }

    /** Returns a copy with the same epochs and the given election state. */
    public PartitionRegistration withElection(ElectionState changed) {
        return new PartitionRegistration(
                partition, leader, leaderEpoch, partitionEpoch, replicas, isr, adding, removing, changed);
    }

    /** Returns the feature level that is required to store this registration. */
    ChangeKind kind() {
        return election.equals(ElectionState.NONE) ? ChangeKind.FIRST : ChangeKind.REPLICA_SAFETY;
    }

    /** Returns a copy with the same leader and the given ISR. */
    public PartitionRegistration withIsr(List<Integer> changed) {
        Invariants.check(!changed.isEmpty(), "the ISR of partition %d would be empty", partition);
        return new PartitionRegistration(
                partition, leader, leaderEpoch, nextPartitionEpoch(), replicas, changed, adding, removing, election);
    }

    /** Returns a copy with a new leader epoch and the given leader, which may be {@link #NO_LEADER}. */
    public PartitionRegistration withLeader(int elected, List<Integer> changedIsr) {
        Invariants.check(
                elected == NO_LEADER || changedIsr.contains(elected),
                "broker %s is not in the ISR %s",
                elected,
                changedIsr);
        return new PartitionRegistration(
                partition,
                elected,
                leaderEpoch + 1,
                nextPartitionEpoch(),
                replicas,
                changedIsr,
                adding,
                removing,
                election);
    }

    /**
     * Returns a copy with the same leader and the leader epoch after {@code lastEpoch}, an epoch that the metadata did
     * not know.
     */
    public PartitionRegistration withEpochAfter(int lastEpoch) {
        return new PartitionRegistration(
                partition, leader, lastEpoch + 1, nextPartitionEpoch(), replicas, isr, adding, removing, election);
    }

    /** Returns a copy with the given replicas. Increments the leader epoch if the leader changes or a replica is removed. */
    public PartitionRegistration withReplicas(
            List<Integer> changed,
            List<Integer> changedIsr,
            int nowLeader,
            List<Integer> nowAdding,
            List<Integer> nowRemoving) {
        Invariants.check(
                changed.containsAll(changedIsr), "ISR %s is not a subset of the replicas %s", changedIsr, changed);
        int epoch = nowLeader == leader && changed.containsAll(replicas) ? leaderEpoch : leaderEpoch + 1;
        return new PartitionRegistration(
                partition,
                nowLeader,
                epoch,
                nextPartitionEpoch(),
                changed,
                changedIsr,
                nowAdding,
                nowRemoving,
                election);
    }
}
