package io.millrace.partition.role;

import io.millrace.common.Invariants;
import io.millrace.common.Refusal;
import io.millrace.replica.FollowerState;
import io.millrace.replica.LeaderState;
import io.millrace.storage.PartitionLog;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of this broker's replica of a partition: its role in the current leader epoch, and the reason why it does
 * not serve clients, if any. Owned by the partition's context.
 *
 * <p>Invariants: the leader epoch never decreases; a replica that is down stays closed; a retired replica stays down.
 */
public final class ReplicaState {
    private final PartitionLog log;

    private Term term;
    private ReplicaRole role;

    /** Set while clients are not served: another broker leads, or the replica is removed, offline or shutting down. */
    private @Nullable Refusal closed;

    private boolean down;
    private boolean retired;

    public ReplicaState(PartitionLog log, Term term, long nowMs) {
        this.log = log;
        this.term = term;
        this.role = roleIn(term, firstHighWatermark(term), nowMs);
        this.closed = term.closed(log.topicPartition()).orElse(null);
    }

    /**
     * For a sole replica, everything on disk is committed. Otherwise only the checkpointed high watermark is known
     * until the other replicas report.
     */
    private long firstHighWatermark(Term term) {
        return term.alone() ? log.flushedEnd().offset() : log.highWatermark();
    }

    private ReplicaRole roleIn(Term term, long highWatermark, long nowMs) {
        long logEnd = log.logEnd().offset();
        if (term.leading()) {
            LeaderState leader = new LeaderState(log.topicId(), term.registration(), highWatermark, logEnd, nowMs);
            leader.onDeleted(log.logStartOffset());
            return new ReplicaRole.Leading(leader);
        }
        return new ReplicaRole.Following(
                new FollowerState(term.leaderEpoch(), Math.min(highWatermark, logEnd), logEnd), term.leader());
    }

    /** Returns the partition's latest leadership metadata. */
    public Term term() {
        return term;
    }

    /** Applies newer metadata within the current leader epoch. */
    public void adopt(Term newer) {
        term = newer;
    }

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
                role instanceof ReplicaRole.Leading, "this broker is not the leader in epoch %d", role.leaderEpoch());
        return ((ReplicaRole.Leading) role).state();
    }

    public boolean open() {
        return closed == null;
    }

    /** Returns the error for client requests, if they are not served. */
    public Optional<Refusal> closed() {
        return Optional.ofNullable(closed);
    }

    /** Returns whether this partition is removed, offline or shutting down, and so no longer changes. */
    public boolean down() {
        return down;
    }

    /** Returns whether this partition is permanently removed. */
    public boolean retired() {
        return retired;
    }

    /** Assumes the role that {@code term} assigns to this broker, carrying over the high watermark. */
    public void begin(Term term, long nowMs) {
        this.term = term;
        // The high watermark is outside the log only if the log was restarted at the end of tiered storage.
        long committed = Math.max(
                log.logStartOffset(),
                Math.min(role.highWatermark(), log.logEnd().offset()));
        role = roleIn(term, committed, nowMs);
        closed = term.closed(log.topicPartition()).orElse(null);
    }

    /** Returns whether this broker leads the partition and mirrors it from another cluster. */
    public boolean mirroring() {
        return open() && term.mirroring();
    }

    /** Returns the error for producers if this is a mirror partition, or empty if they may write. */
    public Optional<Refusal> notForProducers() {
        String topic = log.topicPartition().topic();
        return term.mirrorOf()
                .map(source -> new Refusal(
                        Refusal.Reason.POLICY_VIOLATION,
                        topic + " is a read-only mirror of the topic at " + source + "; run 'millrace mirror promote "
                                + topic + "' to make it writable"));
    }

    /**
     * Resets the role after a mirror's log was truncated or restarted to match its source. The leader epoch is
     * unchanged.
     *
     * @param highWatermark the high watermark of the remaining log
     */
    public void restart(long highWatermark, long nowMs) {
        role = roleIn(term, highWatermark, nowMs);
    }

    public void goDown(Refusal reason) {
        closed = reason;
        down = true;
    }

    public void retire() {
        retired = true;
    }
}
