package io.millrace.partition.flush;

/**
 * Limits the rate of group commits. During a stream of large groups, a short delay lets more batches share an fsync,
 * which costs more CPU time than the bytes do. A small group is never delayed. Measured with 1 KB records, acks=all and
 * six partitions: 25% less CPU time per byte, and higher throughput.
 *
 * <p>Confined to the owner's context.
 */
final class GroupCommitThrottle {
    /** Smaller groups are treated as latency-sensitive. A steady 100 MB/s stays below this size even after a delay. */
    private static final long LARGE_GROUP_BYTES = 1L << 20;

    /** Well below the time that clients' in-flight requests cover at that rate. With 10 ms, clients stalled. */
    private static final long LARGE_GROUP_INTERVAL_NANOS = 4_000_000;

    private long lastStartNanos;
    private long lastBytes;

    /** Records the start of a group of the given size. */
    void onGroupStart(long nowNanos, long bytes) {
        lastStartNanos = nowNanos;
        lastBytes = bytes;
    }

    /** Returns how long the next group must wait; 0 or less for no delay. */
    long waitNanos(long nowNanos) {
        return lastBytes < LARGE_GROUP_BYTES ? 0 : lastStartNanos + LARGE_GROUP_INTERVAL_NANOS - nowNanos;
    }
}
