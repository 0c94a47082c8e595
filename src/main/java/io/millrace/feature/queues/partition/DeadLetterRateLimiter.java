package io.millrace.feature.queues.partition;

/**
 * Limits the number of records that a share group sends to the DLQ per minute, so that an outage of a downstream
 * dependency does not move all records to the DLQ. Owned by the group's {@link HostedShareGroup}.
 */
final class DeadLetterRateLimiter {
    static final long WINDOW_MS = 60_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private long beganMs = NEVER;
    private long lastThrottledMs = NEVER;
    private long count;

    /**
     * Returns whether the records may be sent to the DLQ now. A range is never split, so the last one may exceed the
     * limit.
     */
    boolean admit(long records, int maxPerMinute, long nowMs) {
        if (nowMs - beganMs >= WINDOW_MS) {
            beganMs = nowMs;
            count = 0;
        }
        if (count >= maxPerMinute) {
            lastThrottledMs = nowMs;
            return false;
        }
        count += records;
        return true;
    }

    /** Takes back admitted records that were not written. */
    void refund(long records) {
        count = Math.max(0, count - records);
    }

    /** Returns whether any records were throttled since the given time. */
    boolean throttledSince(long sinceMs) {
        return lastThrottledMs >= sinceMs;
    }
}
