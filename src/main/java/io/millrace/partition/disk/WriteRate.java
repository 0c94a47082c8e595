package io.millrace.partition.disk;

/**
 * How fast this broker's writes use up a disk. Growth counts only if the free space fell too, because a log that is moved, restored or
 * loaded late adds its whole size at once. Any thread may read; one thread at a time may observe.
 */
final class WriteRate {
    /** The rate is averaged over at least this time, so that a short burst purges nothing. */
    private static final long WINDOW_MS = 2_000;

    private DiskUsage start;
    private long startMs;
    private volatile long bytesPerSecond;

    WriteRate(DiskUsage disk, long nowMs) {
        start = disk;
        startMs = nowMs;
    }

    void observe(DiskUsage disk, long nowMs) {
        long elapsedMs = nowMs - startMs;
        long writtenBytes = Math.min(disk.ownBytes() - start.ownBytes(), start.usableBytes() - disk.usableBytes());
        bytesPerSecond = Math.max(0, writtenBytes) * 1_000 / Math.max(elapsedMs, WINDOW_MS);
        if (elapsedMs >= WINDOW_MS) {
            start = disk;
            startMs = nowMs;
        }
    }

    long bytesPerSecond() {
        return bytesPerSecond;
    }
}
