package io.millrace.metadata.controller.rollback;

import io.millrace.metadata.mirror.MirrorLink;

/**
 * Places blocks of producer IDs so that they are unused even if the metadata has forgotten earlier blocks. A restored
 * disk snapshot looks like a restart, and the only trace of a forgotten ID may be the producer that holds it. Only the
 * clock has moved on, so the position of a block within its range follows the clock. Stateless.
 */
public final class ProducerIdRanges {
    private static final long SIZE = MirrorLink.PRODUCER_ID_RANGE_SIZE;

    /** More IDs than clients request, so that the counter does not overtake the clock. A range then lasts 398 days. */
    private static final long IDS_PER_MS = 32;

    /** How far the counter may be ahead of the clock, because of a burst or because the brokers' clocks differ. */
    private static final long MAX_LEAD = 10_000 * IDS_PER_MS;

    /** Range 0 is that of a new cluster, and range 1 that of a cluster that was imported from Kafka. */
    private static final long FIRST_ROLLBACK_RANGE = 2;

    private static final long LAST_RANGE = Long.MAX_VALUE / SIZE - 1;

    private ProducerIdRanges() {}

    /**
     * Returns the first ID of the next block. If the clock has wrapped around or was set back, it continues in the next
     * range, where the clock is again ahead of the counter.
     *
     * @param next the first ID that the metadata considers unused
     */
    public static long firstOfBlock(long next, long nowMs) {
        long byClock = startOf(next) + Math.floorMod(nowMs * IDS_PER_MS, SIZE);
        boolean clockIsBehind = next - byClock > MAX_LEAD && next / SIZE < LAST_RANGE;
        return clockIsBehind ? byClock + SIZE : Math.max(next, byClock);
    }

    /** Returns the first ID of the range that contains an ID. */
    public static long startOf(long id) {
        return id - id % SIZE;
    }

    /** Returns whether the ranges below this ID may have been left because of a rollback. */
    public static boolean mayFollowRollback(long id) {
        return id / SIZE >= FIRST_ROLLBACK_RANGE;
    }

    /** Returns the start of a later range, leaving out the given number of ranges and the next one, which the clock may have begun. */
    static long afterRollback(long next, int skippedRanges) {
        return Math.max(next, Math.min(next / SIZE + FIRST_ROLLBACK_RANGE + skippedRanges, LAST_RANGE) * SIZE);
    }
}
