package io.millrace.partition.flush;

/**
 * Detects a sustained byte rate at which writing every batch twice would saturate a disk. The size of a group does not show that: 200
 * connections with one small record in flight each form large groups at a low rate, and are a quarter faster with the write-ahead log.
 *
 * <p>Confined to the owner's context.
 */
final class BulkWriteDetector {
    private static final long WINDOW_NANOS = 250_000_000;
    private static final long START_BYTES_PER_SECOND = 64_000_000;

    /** Lower, so that one slow fsync does not end a bulk write. */
    private static final long END_BYTES_PER_SECOND = 48_000_000;

    private long windowStartNanos;
    private long windowBytes;
    private boolean bulkWrite;

    BulkWriteDetector(long nowNanos) {
        windowStartNanos = nowNanos;
    }

    /** Records a finished group with this many record bytes. */
    void onFlushed(long nowNanos, long bytes) {
        windowBytes += bytes;
        long elapsedNanos = nowNanos - windowStartNanos;
        if (elapsedNanos >= WINDOW_NANOS) {
            double bytesPerSecond = windowBytes * 1e9 / elapsedNanos;
            bulkWrite = bytesPerSecond >= (bulkWrite ? END_BYTES_PER_SECOND : START_BYTES_PER_SECOND);
            windowStartNanos = nowNanos;
            windowBytes = 0;
        }
    }

    boolean isBulkWrite() {
        return bulkWrite;
    }
}
