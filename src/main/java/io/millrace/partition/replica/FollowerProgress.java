package io.millrace.partition.replica;

import io.millrace.metadata.controller.proposal.IsrMember;

/**
 * The leader's view of one follower's replication progress in the current leader epoch.
 *
 * <p>Owned by the partition's context. Invariant: within one broker epoch of an ISR member, its acknowledged end offset
 * never decreases. A restarted follower may have lost records, so its progress is reset to what it reports next.
 */
final class FollowerProgress {
    private static final long NEVER_MS = Long.MIN_VALUE / 2;

    private final int nodeId;
    private long brokerEpoch = IsrMember.ANY_EPOCH;

    /** The follower's end offset (exclusive), flushed if the topic requires that; 0 until its first fetch. */
    private volatile long acknowledgedEnd;

    /** The follower's durable log start offset, which it would have as leader even after a crash. */
    private volatile long logStart;

    /** The last time the follower was fully caught up with the leader. */
    private long lastCaughtUpMs = NEVER_MS;

    /** Until this time the follower is ineligible for the ISR, so nothing waits for it to join. */
    private long ineligibleUntilMs = NEVER_MS;

    private long lastFetchMs;
    private long leaderEndAtLastFetch = Long.MAX_VALUE;
    private boolean hasFetched;

    FollowerProgress(int nodeId) {
        this.nodeId = nodeId;
    }

    int nodeId() {
        return nodeId;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    long acknowledgedEnd() {
        return acknowledgedEnd;
    }

    /**
     * Treats an ISR member as caught up at the start of a leader epoch, which gives it the full lag time to start
     * fetching.
     */
    void assumeCaughtUp(long nowMs) {
        lastCaughtUpMs = nowMs;
    }

    /**
     * Records the end offset that a fetch acknowledges.
     *
     * @return false if the fetch is from a stale broker epoch
     */
    boolean onFetch(long fetchBrokerEpoch, long endOffset, long leaderEnd, long nowMs) {
        if (fetchBrokerEpoch < brokerEpoch) {
            return false;
        }
        if (fetchBrokerEpoch > brokerEpoch) {
            brokerEpoch = fetchBrokerEpoch;
            acknowledgedEnd = 0;
            logStart = 0;
            leaderEndAtLastFetch = Long.MAX_VALUE;
        }
        if (endOffset >= leaderEnd) {
            lastCaughtUpMs = Math.max(lastCaughtUpMs, nowMs);
        } else if (endOffset >= leaderEndAtLastFetch) {
            lastCaughtUpMs = Math.max(lastCaughtUpMs, lastFetchMs);
        }
        acknowledgedEnd = Math.max(acknowledgedEnd, endOffset);
        lastFetchMs = nowMs;
        leaderEndAtLastFetch = leaderEnd;
        hasFetched = true;
        return true;
    }

    /**
     * Called before {@link #onFetch} outside the ISR, where a follower may truncate its log to repair it. One that is
     * corrupt acknowledges a negative offset.
     */
    void lowerTo(long fetchBrokerEpoch, long endOffset) {
        if (fetchBrokerEpoch == brokerEpoch) {
            acknowledgedEnd = Math.min(acknowledgedEnd, Math.max(endOffset, 0));
        }
    }

    /** Records the log start offset from the fetch that was just passed to {@link #onFetch}. */
    void onLogStart(long fetchBrokerEpoch, long offset) {
        if (fetchBrokerEpoch == brokerEpoch) {
            logStart = offset;
        }
    }

    /** Any thread. */
    long logStart() {
        return logStart;
    }

    /** Returns whether the follower has, as far as is known, deleted everything before {@code offset}. */
    boolean hasDeletedBefore(long offset) {
        return logStart >= offset;
    }

    /** Returns the lower of {@code offset} and the first offset that the follower may have. */
    long lowestLogStart(long offset) {
        return hasDeletedBefore(offset) ? offset : logStart;
    }

    /** Called before the leader appends. A follower that has the entire log counts as caught up until now. */
    void onLeaderAppend(long leaderEndBefore, long nowMs) {
        if (hasFetched && acknowledgedEnd >= leaderEndBefore) {
            lastCaughtUpMs = Math.max(lastCaughtUpMs, nowMs);
        }
    }

    /**
     * Stops waiting for the follower to join the ISR until the given time, because its broker is shutting down or has
     * only just started.
     */
    void markIneligible(long untilMs) {
        ineligibleUntilMs = untilMs;
    }

    /** Forgets that the follower was nearly caught up. It counts again only after its next fetch. */
    void onLost() {
        hasFetched = false;
        lastCaughtUpMs = NEVER_MS;
        leaderEndAtLastFetch = Long.MAX_VALUE;
    }

    /**
     * Called when the follower leaves the ISR. It counts again only after its next fetch, unless it is fully caught up.
     * In that case it has nothing new to report, and never would if the ISR is too small to accept writes.
     */
    void onIsrRemoval(long leaderEnd) {
        boolean hasAll = hasReplicated(leaderEnd);
        onLost();
        hasFetched = hasAll;
    }

    /** Returns whether the follower has not been caught up for longer than {@code lagMaxMs}. */
    boolean isLagging(long leaderEnd, long nowMs, long lagMaxMs) {
        return acknowledgedEnd < leaderEnd && nowMs - lastCaughtUpMs > lagMaxMs;
    }

    /** Returns whether a fetch in this leader epoch showed the follower caught up within the last {@code withinMs}. */
    boolean wasRecentlyCaughtUp(long nowMs, long withinMs) {
        return hasFetched && nowMs >= ineligibleUntilMs && nowMs - lastCaughtUpMs < withinMs;
    }

    /**
     * Returns whether the follower has fetched in this leader epoch and has everything before {@code offsetExclusive}.
     */
    boolean hasReplicated(long offsetExclusive) {
        return hasFetched && acknowledgedEnd >= offsetExclusive;
    }
}
