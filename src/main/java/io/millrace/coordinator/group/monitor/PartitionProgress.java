package io.millrace.coordinator.group.monitor;

import java.util.Arrays;

/**
 * A group's progress in one partition across checks. Committing the same offset again, as a hung consumer's background thread can,
 * is not progress. Time is measured between checks, because record timestamps can be old. Owned by the monitor.
 */
final class PartitionProgress {
    private static final long NEVER = Long.MAX_VALUE;

    /** A commit trails the consumer, so it may miss the previous end offset by this fraction of its advance. */
    private static final double COMMIT_TOLERANCE = 0.2;

    /** A consumer that buffers or batches stays a little behind. Only records that are this many checks old are a backlog. */
    private static final int BACKLOG_CHECKS = 3;

    /** The end offsets at the previous checks, the latest first. */
    private final long[] endOffsets = new long[BACKLOG_CHECKS];

    private final RetentionForecast forecast = new RetentionForecast();
    private final RecentFailures failures = new RecentFailures();
    private long consumed = -1;
    private long delayed;
    private long firstEndOffset;
    private boolean assumed;
    private long advance;
    private int advancesBehind;
    private boolean wasLate;
    private boolean leftOldRecords;
    private long advancedMs;
    private long waitingSinceMs = NEVER;
    private long unassignedSinceMs = NEVER;
    private Health health = Health.UNKNOWN;

    /**
     * Records one check.
     *
     * @param maybeSkipped whether a consumer may have started after the records that existed at the first check
     * @param restartMs a consumer that takes over after the partition was unassigned for this long gets time to start
     */
    void observe(PartitionLag partition, boolean maybeSkipped, long restartMs, long nowMs) {
        boolean assigned = partition.ownerId().isPresent();
        if (assigned && unassignedSinceMs != NEVER && unassignedMs(nowMs) >= restartMs) {
            waitingSinceMs = NEVER;
        }
        unassignedSinceMs = assigned ? NEVER : Math.min(unassignedSinceMs, nowMs);
        advance = 0;
        failures.observe(partition);
        if (partition.lag().isPresent()) {
            observeOffsets(
                    partition,
                    maybeSkipped,
                    partition.log().orElseThrow().lastStableOffset() - partition.delayed(),
                    nowMs);
        }
    }

    private void observeOffsets(PartitionLag partition, boolean maybeSkipped, long end, long nowMs) {
        long next = partition.consumed();
        if (consumed < 0 || next < consumed) {
            firstEndOffset = end;
            Arrays.fill(endOffsets, end);
            waitingSinceMs = NEVER;
        } else if (next > consumed && partition.committed().isPresent()) {
            advance = next - consumed;
            advancedMs = nowMs;
            boolean late = next < endOffsets[BACKLOG_CHECKS - 1];
            // The last commit of a trailing consumer that gets stuck is late too, so a second one must confirm its
            // backlog.
            leftOldRecords = late && (wasLate || !isBehind());
            wasLate = late;
            advancesBehind = endOffsets[0] - next > COMMIT_TOLERANCE * advance ? Math.min(2, advancesBehind + 1) : 0;
            waitingSinceMs = NEVER;
        }
        if (partition.delayed() > delayed || partition.hasExtendedLock()) {
            waitingSinceMs = NEVER; // Only a consumer that is working delays records or extends locks.
        }
        delayed = partition.delayed();
        consumed = next;
        System.arraycopy(endOffsets, 0, endOffsets, 1, BACKLOG_CHECKS - 1);
        endOffsets[0] = end;
        // A consumer that started at the end has nothing to commit until a record arrives.
        assumed = maybeSkipped && end == firstEndOffset;
        if (partition.dueLag() == 0 || assumed) {
            waitingSinceMs = NEVER;
            advancesBehind = 0;
        } else {
            waitingSinceMs = Math.min(waitingSinceMs, nowMs);
        }
    }

    /** Returns the records consumed since the previous check. */
    long advance() {
        return advance;
    }

    /** Returns whether the latest advance left records unconsumed that existed at the check before it. */
    boolean isBehind() {
        return advancesBehind > 0;
    }

    /** Returns whether the consumer is more than a little behind. One that has fallen behind must catch up first. */
    boolean hasBacklog() {
        boolean hadBacklog =
                health.progress() == HealthStatus.FALLING_BEHIND || health.progress() == HealthStatus.CATCHING_UP;
        return isBehind() && (leftOldRecords || hadBacklog);
    }

    /** Returns when the consumer last worked on a backlog that it still has, which takes more than one late commit. */
    long backlogAdvancedMs() {
        return advancesBehind > 1 && leftOldRecords ? advancedMs : Long.MIN_VALUE;
    }

    /** Returns whether all of the lag may be records that the consumer has deliberately skipped. */
    boolean isAssumed() {
        return assumed;
    }

    boolean isWaiting() {
        return waitingSinceMs != NEVER;
    }

    /** Returns how long there has been lag without progress. */
    long waitingMs(long nowMs) {
        return Math.max(0, nowMs - waitingSinceMs);
    }

    long unassignedMs(long nowMs) {
        return Math.max(0, nowMs - unassignedSinceMs);
    }

    RecentFailures failures() {
        return failures;
    }

    RetentionForecast forecast() {
        return forecast;
    }

    Health health() {
        return health;
    }

    void setHealth(Health health) {
        this.health = health;
    }
}
