package io.millrace.partition.role;

import io.millrace.common.Invariants;
import io.millrace.common.OperationError;
import io.millrace.log.PartitionLog;
import io.millrace.partition.replica.FollowerState;
import io.millrace.partition.replica.LeaderState;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of this broker's replica of a partition: its role in the current leader epoch, and the reason why it does
 * not serve clients, if any. Owned by the partition's context.
 *
 * <p>Invariants: the leader epoch never decreases; a replica that is down stays closed; a retired replica stays down.
 */
public final class ReplicaState {
    /** Kafka's default {@code delivery.timeout.ms}. */
    private static final long HANDOVER_MS = 120_000;

    private final PartitionLog log;
    private final IntPredicate demoted;

    private volatile PartitionLeadership partitionLeadership;
    private volatile ReplicaRole role;
    private final TruncationGuard truncationGuard;

    /** Set while clients are not served: another broker leads, or the replica is removed, offline or shutting down. */
    private @Nullable OperationError clientError;

    private long handoverEndMs = Long.MIN_VALUE;
    private boolean down;
    private boolean retired;

    public ReplicaState(PartitionLog log, PartitionLeadership partitionLeadership, IntPredicate demoted, long nowMs) {
        this.log = log;
        this.demoted = demoted;
        this.truncationGuard = new TruncationGuard(log);
        this.partitionLeadership = partitionLeadership;
        this.role = roleIn(partitionLeadership, initialHighWatermark(partitionLeadership), nowMs);
        this.clientError =
                partitionLeadership.notLeaderError(log.topicPartition()).orElse(null);
        if (partitionLeadership.leaderEpoch() > 0 && !partitionLeadership.isSoleReplica()) {
            handoverEndMs = nowMs + HANDOVER_MS;
        }
    }

    /**
     * For a sole replica, everything on disk is committed. Otherwise only the checkpointed high watermark is known
     * until the other replicas report.
     */
    private long initialHighWatermark(PartitionLeadership partitionLeadership) {
        return partitionLeadership.isSoleReplica() ? log.flushedEnd().offset() : log.highWatermark();
    }

    /** Any thread. */
    public boolean isSoleReplica() {
        return partitionLeadership.isSoleReplica();
    }

    private ReplicaRole roleIn(PartitionLeadership partitionLeadership, long highWatermark, long nowMs) {
        long logEnd = log.logEnd().offset();
        if (partitionLeadership.isLeader()) {
            LeaderState leader = new LeaderState(
                    log.topicId(),
                    partitionLeadership.registration(),
                    () -> log.config().minInsyncReplicas(),
                    demoted,
                    highWatermark,
                    logEnd,
                    nowMs);
            leader.onDeleted(log.logStartOffset());
            return new ReplicaRole.Leader(leader);
        }
        return new ReplicaRole.Follower(
                new FollowerState(partitionLeadership.leaderEpoch(), Math.min(highWatermark, logEnd), logEnd),
                partitionLeadership.leader());
    }

    /** Returns the partition's latest leadership metadata. */
    public PartitionLeadership leadership() {
        return partitionLeadership;
    }

    /** Applies newer metadata within the current leader epoch. */
    public void updateLeadership(PartitionLeadership newer) {
        partitionLeadership = newer;
    }

    /** Any thread. */
    public TruncationGuard truncationGuard() {
        return truncationGuard;
    }

    /** Any thread. */
    public ReplicaRole role() {
        return role;
    }

    public int leaderEpoch() {
        return role.leaderEpoch();
    }

    public long highWatermark() {
        return role.highWatermark();
    }

    /** Returns the leader state. Valid only while this partition is not closed. */
    public LeaderState leader() {
        Invariants.check(
                role instanceof ReplicaRole.Leader, "this broker is not the leader in epoch %d", role.leaderEpoch());
        return ((ReplicaRole.Leader) role).state();
    }

    public boolean isServing() {
        return clientError == null;
    }

    /** Returns the error for client requests, if they are not served. */
    public Optional<OperationError> clientError() {
        return Optional.ofNullable(clientError);
    }

    /** Returns whether this partition is removed, offline or shutting down, and so no longer changes. */
    public boolean down() {
        return down;
    }

    /** Returns whether this partition is permanently removed. */
    public boolean retired() {
        return retired;
    }

    /** Assumes the role that {@code partitionLeadership} assigns to this broker, carrying over the high watermark. */
    public void beginEpoch(PartitionLeadership partitionLeadership, long nowMs) {
        if (!this.partitionLeadership.isSoleReplica()) {
            handoverEndMs = nowMs + HANDOVER_MS;
        }
        this.partitionLeadership = partitionLeadership;
        // The high watermark is outside the log only if the log was restarted at the end of remote storage.
        long committed = Math.max(
                log.logStartOffset(),
                Math.min(role.highWatermark(), log.logEnd().offset()));
        role = roleIn(partitionLeadership, committed, nowMs);
        truncationGuard.reset();
        clientError = partitionLeadership.notLeaderError(log.topicPartition()).orElse(null);
    }

    /** Returns whether producers may still be waiting for a response from an earlier leader. */
    public boolean isInHandover(long nowMs) {
        return nowMs < handoverEndMs;
    }

    /** Returns whether this broker leads the partition and gets its records from an {@link AppendSource}. */
    public boolean followsSource() {
        return isServing() && partitionLeadership.followsSource();
    }

    /**
     * Resets the role after the log was truncated or restarted to match its append source. The leader epoch is
     * unchanged.
     *
     * @param highWatermark the high watermark of the remaining log
     */
    public void restart(long highWatermark, long nowMs) {
        role = roleIn(partitionLeadership, highWatermark, nowMs);
    }

    public void markDown(OperationError reason) {
        clientError = reason;
        down = true;
    }

    public void retire() {
        retired = true;
    }
}
