package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.runtime.MirroredPartition;
import io.millrace.partition.replica.FetchPoint;
import org.jspecify.annotations.Nullable;

/**
 * The fetch state of one mirrored partition: its source leader, its next offset, and the bytes fetched but not yet
 * appended. Confined to the stream's thread.
 */
final class MirrorFetchState {
    /** The maximum bytes fetched ahead of what the partition's owner has appended. */
    private static final int UNAPPLIED_MAX_BYTES = 16 << 20;

    static final int NO_BROKER = -1;

    private final MirroredPartition partition;

    private int broker = NO_BROKER;
    private int sourceEpoch = -1;

    /** The next position to fetch, which may be ahead of the log; null until the partition's owner supplies it. */
    private @Nullable FetchPoint next;

    private boolean logEndRequested;
    private int unappliedBytes;
    private long backoffUntilMs;
    private long lastServedRound;

    /** The ranges being fetched in parallel beyond {@link #next}; empty during sequential fetching. */
    private final ParallelFetchRanges parallelFetchRanges = new ParallelFetchRanges();

    private long sequentialUntilMs;

    MirrorFetchState(MirroredPartition partition) {
        this.partition = partition;
    }

    MirroredPartition partition() {
        return partition;
    }

    String topic() {
        return partition.topicPartition().topic();
    }

    // ---- source leader

    int broker() {
        return broker;
    }

    int sourceEpoch() {
        return sourceEpoch;
    }

    void setLeader(int leader, int epoch) {
        if (leader != broker || epoch != sourceEpoch) {
            parallelFetchRanges.clear();
        }
        broker = leader;
        sourceEpoch = epoch;
    }

    /** Marks the source leader as unknown. */
    void lostLeader() {
        parallelFetchRanges.clear();
        broker = NO_BROKER;
    }

    // ---- fetch position

    @Nullable
    FetchPoint next() {
        return next;
    }

    void next(@Nullable FetchPoint point) {
        if (point == null) {
            parallelFetchRanges.clear();
        }
        next = point;
    }

    /** Returns whether the log end offset must be requested from the partition's owner now. */
    boolean needsLogEnd(long nowMs) {
        return next == null && !logEndRequested && unappliedBytes == 0 && nowMs >= backoffUntilMs;
    }

    /** Sets whether a request for the log end offset is in flight. */
    void logEndRequested(boolean underWay) {
        logEndRequested = underWay;
    }

    /** Returns whether the partition can be fetched now. */
    boolean isReady(long nowMs) {
        return next != null && broker != NO_BROKER && unappliedBytes < UNAPPLIED_MAX_BYTES && nowMs >= backoffUntilMs;
    }

    /** Backs off until the given time, then restarts from the log end offset. */
    void backOffUntil(long untilMs) {
        next(null);
        backoffUntilMs = untilMs;
    }

    ParallelFetchRanges ranges() {
        return parallelFetchRanges;
    }

    /** Disables parallel fetching until the given time. */
    void sequentialUntil(long untilMs) {
        parallelFetchRanges.clear();
        sequentialUntilMs = untilMs;
    }

    long sequentialUntilMs() {
        return sequentialUntilMs;
    }

    int unappliedBytes() {
        return unappliedBytes;
    }

    void addUnappliedBytes(int moreBytes) {
        unappliedBytes += moreBytes;
    }

    /** Returns the round in which the partition last received records, so that others can be served first. */
    long lastServedRound() {
        return lastServedRound;
    }

    void lastServedRound(long turn) {
        lastServedRound = turn;
    }
}
