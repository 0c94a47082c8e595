package io.millrace.log.wal;

import io.millrace.common.Clock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Detects a sustained byte rate at which writing every batch twice would saturate the disk of a log directory. The size of a group commit
 * does not show that: 200 connections with one small record in flight each form large groups at a low rate, and are a quarter faster with
 * the write-ahead log.
 *
 * <p>Thread-safe without a lock, because all partition owners share the disk.
 */
public final class BulkWriteDetector {
    private static final long WINDOW_NANOS = 250_000_000;
    private static final long START_BYTES_PER_SECOND = 64_000_000;

    /** Lower, so that one slow fsync does not end a bulk write. */
    private static final long END_BYTES_PER_SECOND = 48_000_000;

    private final Clock clock;
    private final AtomicLong windowStartNanos;
    private final LongAdder windowBytes = new LongAdder();
    private volatile boolean bulkWrite;

    BulkWriteDetector(Clock clock) {
        this.clock = clock;
        this.windowStartNanos = new AtomicLong(clock.nowNanos());
    }

    /** Counts the bytes of a flush, whether or not it uses the write-ahead log. */
    public void onFlush(long bytes) {
        windowBytes.add(bytes);
    }

    /** Returns the result of the last window, which the first call after its end evaluates. */
    public boolean isBulkWrite() {
        long startNanos = windowStartNanos.get();
        long nowNanos = clock.nowNanos();
        if (nowNanos - startNanos >= WINDOW_NANOS && windowStartNanos.compareAndSet(startNanos, nowNanos)) {
            double bytesPerSecond = windowBytes.sumThenReset() * 1e9 / (nowNanos - startNanos);
            bulkWrite = bytesPerSecond >= (bulkWrite ? END_BYTES_PER_SECOND : START_BYTES_PER_SECOND);
        }
        return bulkWrite;
    }
}
