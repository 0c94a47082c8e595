package io.millrace.partition.replica;

import io.millrace.common.Invariants;
import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.proposal.IsrOutcome;
import io.millrace.metadata.controller.proposal.IsrProposal;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;

/**
 * A partition leader's state in one leader epoch: which appends to admit, the high watermark, and the ISR.
 *
 * <p>Owned by the partition's context. Each leader epoch has its own instance, so the epoch and its start offset never
 * change. Progress is measured in <em>acknowledged</em> end offsets: flushed offsets if the topic requires a flush
 * before acknowledging, written offsets otherwise. The caller chooses which, and this class only compares them. Times
 * are monotonic milliseconds from the caller's clock.
 */
public final class LeaderState {
    /** The values of {@code acks}: none, the leader only, or the full ISR. */
    public static final short ACKS_NONE = 0;

    public static final short ACKS_LEADER = 1;
    public static final short ACKS_ALL = -1;

    /** A demoted follower that stays in a small ISR for redundancy leaves it once it lags for this long. */
    private static final long DEMOTED_LAG_MAX_MS = 2_000;

    private final long epochStartOffset;
    private final HighWatermark highWatermark;
    private final InSyncReplicas isr;
    private final IntSupplier minInSyncReplicas;
    private final IntPredicate demoted;
    private long acknowledgedEnd;
    private long logEnd;

    /** The next leader must not have records before this offset. */
    private long deletedBefore;

    /**
     * Starts a leader epoch.
     *
     * @param registration the leader (this broker), leader epoch, replicas and ISR
     * @param minInSyncReplicas supplies the topic's current {@code min.insync.replicas}
     * @param demoted tests whether a broker is currently demoted
     * @param highWatermark the last known high watermark; the log start offset if unknown
     * @param epochStartOffset the log end offset when the epoch started
     */
    public LeaderState(
            TopicId topicId,
            PartitionRegistration registration,
            IntSupplier minInSyncReplicas,
            IntPredicate demoted,
            long highWatermark,
            long epochStartOffset,
            long nowMs) {
        Invariants.check(
                highWatermark <= epochStartOffset,
                "high watermark %d above log end %d",
                highWatermark,
                epochStartOffset);
        this.epochStartOffset = epochStartOffset;
        this.minInSyncReplicas = minInSyncReplicas;
        this.demoted = demoted;
        this.highWatermark = new HighWatermark(highWatermark);
        this.isr = new InSyncReplicas(
                topicId, registration, follower -> demoted.test(follower) && canSpareDemoted(), nowMs);
        this.acknowledgedEnd = highWatermark;
        this.logEnd = epochStartOffset;
    }

    public int leaderEpoch() {
        return isr.registration().leaderEpoch();
    }

    /** Returns the latest committed registration known in this leader epoch. */
    public PartitionRegistration registration() {
        return isr.registration();
    }

    /** Returns the first offset of this leader epoch. Records below it were written by earlier leaders. */
    public long epochStartOffset() {
        return epochStartOffset;
    }

    public long highWatermark() {
        return highWatermark.offset();
    }

    /** Returns the end offset that a follower has acknowledged in this leader epoch, or 0. Any thread. */
    public long followerEnd(int followerId) {
        return isr.acknowledgedEndOf(followerId);
    }

    /** Returns whether a follower has reported that its log starts after an offset. Any thread. */
    public boolean hasFollowerDeleted(int followerId, long offset) {
        return isr.hasDeleted(followerId, offset);
    }

    /** Returns whether a broker is among the followers, in sync or not. Any thread. */
    public boolean hasFollower(int brokerId) {
        return isr.isFollower(brokerId);
    }

    /** Returns whether this is a valid {@code acks} value. */
    public static boolean validAcks(short acks) {
        return acks == ACKS_ALL || acks == ACKS_LEADER || acks == ACKS_NONE;
    }

    /** Rejects an append before it is written if it could never be acknowledged. */
    public Optional<OperationError> checkAppend(short acks) {
        if (acks != ACKS_ALL || canCommit()) {
            return Optional.empty();
        }
        return Optional.of(new OperationError(
                OperationError.Reason.NOT_ENOUGH_REPLICAS,
                "acks=all requires " + requiredIsr() + " in-sync replicas (min.insync.replicas), but the ISR has "
                        + isr.count() + "; start more replicas or lower min.insync.replicas"));
    }

    /** Returns the error for records that were appended with enough in-sync replicas, but can no longer be committed. */
    public Optional<OperationError> checkMinIsrAfterAppend() {
        if (canCommit()) {
            return Optional.empty();
        }
        return Optional.of(new OperationError(
                OperationError.Reason.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                "the records were written, but the ISR has shrunk to " + Amounts.count(isr.count(), "replica")
                        + " and min.insync.replicas is " + requiredIsr()
                        + "; the records are lost if those replicas fail, so retry the request"));
    }

    /**
     * Records the progress of the leader's own log.
     *
     * @return true if the high watermark advanced
     */
    public boolean onLocalProgress(long acknowledgedEnd, long logEnd, long nowMs) {
        Invariants.check(acknowledgedEnd <= logEnd, "acknowledged end %d is above log end %d", acknowledgedEnd, logEnd);
        if (logEnd > this.logEnd) {
            isr.onLeaderAppend(this.logEnd, nowMs);
        }
        this.acknowledgedEnd = acknowledgedEnd;
        this.logEnd = logEnd;
        return maybeAdvanceHighWatermark(nowMs);
    }

    /**
     * Records that a follower in this leader epoch has everything before {@code acknowledged}. The caller has verified
     * that the follower's log does not diverge.
     *
     * @param brokerEpoch the follower's broker epoch
     * @return true if the high watermark advanced
     */
    public boolean onFollowerFetch(int followerId, long brokerEpoch, long acknowledged, long nowMs) {
        Optional<FollowerProgress> follower = isr.find(followerId);
        if (follower.isPresent() && !registration().isr().contains(followerId)) {
            follower.get().lowerTo(brokerEpoch, acknowledged);
        }
        return follower.isPresent()
                && follower.get().onFetch(brokerEpoch, Math.min(acknowledged, logEnd), logEnd, nowMs)
                && maybeAdvanceHighWatermark(nowMs);
    }

    /** Records a follower's durable log start offset, after its fetch has been recorded. */
    public void onFollowerLogStart(int followerId, long brokerEpoch, long logStart) {
        isr.find(followerId).ifPresent(follower -> follower.onLogStart(brokerEpoch, logStart));
    }

    /**
     * Records that everything before {@code offset} was deleted. A replica that still has those records can no longer
     * join the ISR.
     */
    public void onDeleted(long offset) {
        deletedBefore = Math.max(deletedBefore, offset);
    }

    /**
     * Returns the lowest log start offset among the replicas that could become leader.
     *
     * @param logStart the leader's durable log start offset
     */
    public long lowWatermark(long logStart) {
        return isr.lowestLogStart(logStart);
    }

    /** Returns the followers that could become leader in a clean election. */
    public List<Integer> electableFollowers() {
        return isr.maximalIsrFollowers();
    }

    /** Returns whether a follower could become the leader, and the high watermark can show that it has a record. */
    public boolean canHandOver() {
        return canCommit() && !electableFollowers().isEmpty();
    }

    /** Returns the offset below which all replicas, including out-of-sync ones, have every record. */
    public long fullyReplicatedOffset() {
        return isr.lowestEndOfAll(acknowledgedEnd);
    }

    /**
     * Stops waiting for a follower whose broker is down, unless it is in the ISR. Returns whether the high watermark
     * advanced.
     */
    public boolean onFollowerLost(int followerId, long nowMs) {
        isr.find(followerId).ifPresent(FollowerProgress::onLost);
        return maybeAdvanceHighWatermark(nowMs);
    }

    /** Advances the clock, which may end the wait for a follower that was about to join the ISR. */
    public boolean onTick(long nowMs) {
        return maybeAdvanceHighWatermark(nowMs);
    }

    /** Returns the ISR change to propose now, if any. Its outcome must be reported to {@link #onOutcome}. */
    public Optional<IsrProposal> propose(long nowMs, long lagMaxMs) {
        return isr.propose(logEnd, joinOffset(), deletedBefore, nowMs, follower -> lagMaxMsOf(follower, lagMaxMs));
    }

    private long lagMaxMsOf(int follower, long configuredMs) {
        boolean dispensable = demoted.test(follower) && isr.count() > requiredIsr();
        return dispensable ? Math.min(configuredMs, DEMOTED_LAG_MAX_MS) : configuredMs;
    }

    private long joinOffset() {
        return Math.max(highWatermark.offset(), epochStartOffset);
    }

    /** Returns whether {@link #onTick} and {@link #propose} have no effect at any later time, until another event is recorded. */
    public boolean isSettled() {
        return (highWatermark.offset() == logEnd || !canCommit()) && isr.isSettled(logEnd, joinOffset(), deletedBefore);
    }

    /**
     * Handles the outcome of a proposal from this leader epoch, which a newer registration may have superseded.
     *
     * @param outcome empty if unknown
     * @return true if the high watermark advanced
     */
    public boolean onOutcome(IsrProposal proposal, Optional<IsrOutcome> outcome, long nowMs) {
        if (outcome.isEmpty()) {
            isr.onUnknown(proposal, nowMs);
            return false;
        }
        switch (outcome.get()) {
            case IsrOutcome.Accepted accepted -> {
                return updateRegistration(accepted.registration(), nowMs);
            }
            case IsrOutcome.Stale stale -> {
                if (!isr.updateRegistration(stale.current(), logEnd)) {
                    isr.onRejected(proposal, nowMs);
                }
            }
            case IsrOutcome.Rejected _ -> isr.onRejected(proposal, nowMs);
        }
        return maybeAdvanceHighWatermark(nowMs);
    }

    /**
     * Applies a newer registration from the same leader epoch, with different replicas or a different ISR.
     *
     * @return true if the high watermark advanced
     */
    public boolean updateRegistration(PartitionRegistration registration, long nowMs) {
        return isr.updateRegistration(registration, logEnd) && maybeAdvanceHighWatermark(nowMs);
    }

    private boolean maybeAdvanceHighWatermark(long nowMs) {
        return canCommit() && highWatermark.advance(isr.lowestEnd(acknowledgedEnd, nowMs), logEnd);
    }

    private boolean canSpareDemoted() {
        return isr.count() >= Demotion.minIsrSize(requiredIsr());
    }

    /** Returns whether the high watermark may advance (KIP-966). */
    private boolean canCommit() {
        return isr.count() >= requiredIsr();
    }

    /** Eligible leader replicas must keep every committed record, even if this broker's config has a lower minimum than the controller's. */
    private int requiredIsr() {
        int configured = registration().effectiveMinIsr(minInSyncReplicas.getAsInt());
        return registration().elr().isEmpty() ? configured : Math.max(configured, isr.count() + 1);
    }
}
