package io.millrace.partition.flush;

/**
 * Limits the rate of group commits. During a stream of large groups, a short delay lets more batches share an fsync,
 * which costs more CPU time than the bytes do. Measured with 1 KB records, acks=all and six partitions: 25% less CPU
 * time per byte, and higher throughput. The group after a small one is never delayed.
 *
 * <p>Confined to the owner's context.
 */
final class GroupCommitThrottle {
    /** Smaller groups are treated as latency-sensitive. Below 80 MB/s, a group stays under this size even after a delay. */
    static final long LARGE_GROUP_BYTES = 160L << 10;

    private static final long LARGE_GROUP_INTERVAL_NANOS = 2_000_000;

    /** Reached from about 150 MB/s. At 100 MB/s, a group stays under this size even after the longer delay. */
    private static final long HUGE_GROUP_BYTES = 512L << 10;

    /** Well below the time that clients' in-flight requests cover at that rate. With 10 ms, clients stalled. */
    private static final long HUGE_GROUP_INTERVAL_NANOS = 4_000_000;

    private long lastStartNanos;
    private long lastBytes;

    /** Records the start of a group with this many bytes outside the write-ahead log. */
    void onGroupStart(long nowNanos, long bytes) {
        lastStartNanos = nowNanos;
        lastBytes = bytes;
    }

    /** Returns how long the next group must wait; 0 or less for no delay. */
    long waitNanos(long nowNanos) {
        if (lastBytes < LARGE_GROUP_BYTES) {
            return 0;
        }
        long intervalNanos = lastBytes < HUGE_GROUP_BYTES ? LARGE_GROUP_INTERVAL_NANOS : HUGE_GROUP_INTERVAL_NANOS;
        return lastStartNanos + intervalNanos - nowNanos;
    }
}
