package io.millrace.partition.flush;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.FlushPolicy;
import io.millrace.log.FlushTicket;
import io.millrace.log.PartitionLog;
import java.util.Optional;

/**
 * Tracks a partition's unflushed data and decides when to flush it. Owned by the partition's context.
 *
 * <p>With flush.before.ack, an append is due immediately if a producer is waiting for its acknowledgment or a consumer
 * for the high watermark, and the group commit sets the rate. Other appends linger briefly, because an fsync costs more
 * CPU time than an append. Without flush.before.ack, flush.messages and flush.ms apply, and a built-in limit bounds
 * what recovery must scan.
 */
public final class FlushState {
    /** Beyond this size, data is flushed in the background even if no config requires it, to bound recovery time. */
    private static final long UNFLUSHED_BYTES_MAX = 64L << 20;

    private static final long UNFLUSHED_MS_MAX = 5_000;

    /** The corresponding limit with flush.before.ack, where consumers see only flushed data. */
    private static final long UNSEEN_BYTES_MAX = 4L << 20;

    private static final long UNSEEN_MS_MAX = 100;
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final PartitionLog log;
    private long unflushedBytes;

    /** When {@link #due} first saw unflushed data. Valid only while {@link #waiting}. */
    private long waitingSinceNanos;

    private boolean waiting;

    /** When a timer may retry a failed flush. Valid only while {@link #failed}. */
    private long retryAtNanos;

    private boolean failed;

    /** Whether a consumer has reached the end of the visible data while unflushed data exists. */
    private boolean wanted;

    private boolean queued;
    private boolean underWay;

    public FlushState(PartitionLog log) {
        this.log = log;
    }

    public void onAppended(int sizeBytes) {
        unflushedBytes += sizeBytes;
    }

    boolean clean() {
        return log.flushedEnd().offset() >= log.logEnd().offset();
    }

    /** Records that a consumer is waiting for a flush. */
    public void want() {
        wanted = true;
    }

    public boolean wanted() {
        return wanted;
    }

    /**
     * Returns whether to flush now.
     *
     * @param awaited whether a request is waiting for the flush
     */
    public boolean due(long nowNanos, boolean awaited) {
        if (clean()) {
            return false;
        }
        TopicConfig config = log.config();
        boolean before = config.flushBeforeAck();
        if ((before && awaited) || unflushedBytes >= (before ? UNSEEN_BYTES_MAX : UNFLUSHED_BYTES_MAX)) {
            return true;
        }
        if (!waiting) {
            waiting = true;
            waitingSinceNanos = nowNanos;
        }
        long waitedMs = (nowNanos - waitingSinceNanos) / 1_000_000;
        long unflushedMessages = log.logEnd().offset() - log.flushedEnd().offset();
        return waitedMs >= (before ? UNSEEN_MS_MAX : UNFLUSHED_MS_MAX)
                || FlushPolicy.of(config).due(unflushedMessages, waitedMs);
    }

    /** Returns whether a timer may flush. A failed flush is retried only after a backoff. */
    public boolean mayRetry(long nowNanos) {
        return !failed || nowNanos - retryAtNanos >= 0;
    }

    long unflushedBytes() {
        return unflushedBytes;
    }

    boolean queued() {
        return queued;
    }

    void queue(boolean inQueue) {
        queued = inQueue;
    }

    public boolean underWay() {
        return underWay;
    }

    /** Returns whether the last flush failed. If so, only a new append or a timer retries it. */
    public boolean failed() {
        return failed;
    }

    public FlushTicket begin() {
        queued = false;
        underWay = true;
        wanted = false;
        waiting = false;
        unflushedBytes = 0;
        return log.prepareFlush();
    }

    /** Undoes a {@link #begin} that failed. */
    public void abandon() {
        underWay = false;
        failed = true;
    }

    public void onFlushed() {
        underWay = false;
        failed = false;
    }

    /** Returns a preallocation task that speeds up later flushes, if one is due. */
    Optional<Runnable> spaceAhead() {
        return log.spaceAhead();
    }

    public void onFailed(long nowNanos) {
        underWay = false;
        failed = true;
        retryAtNanos = nowNanos + RETRY_NANOS;
    }
}
