package io.millrace.common.metrics;

import java.util.concurrent.atomic.LongAdder;

/**
 * Metrics for a broker's group commits: their duration and how much they made durable. Thread-safe because it consists
 * of adders.
 */
public final class FlushMeter {
    private final Latency latency = new Latency();
    /** Sizes are recorded as one microsecond per byte, since exponential buckets suit both. */
    private final Latency sizes = new Latency();

    private final LongAdder bytes = new LongAdder();
    private final LongAdder logs = new LongAdder();
    private final LongAdder walLogs = new LongAdder();

    /** Records a completed group commit. */
    public void flushed(long tookNanos, long flushedBytes, int logCount) {
        latency.record(tookNanos);
        bytes.add(flushedBytes);
        logs.add(logCount);
        sizes.record(flushedBytes * 1_000);
    }

    /** Records how many logs of a group commit were made durable by a write-ahead log. */
    public void flushedThroughWal(int logCount) {
        walLogs.add(logCount);
    }

    public long walLogs() {
        return walLogs.sum();
    }

    /** Returns a quantile of the group commit size, accurate to a factor of two, or 0 if there were no commits. */
    public double sizeQuantileBytes(double quantile) {
        return sizes.quantileMs(quantile) * 1_000;
    }

    public Latency latency() {
        return latency;
    }

    public long bytes() {
        return bytes.sum();
    }

    /** Returns the number of log flushes. A log that was in two group commits counts twice. */
    public long logs() {
        return logs.sum();
    }
}
