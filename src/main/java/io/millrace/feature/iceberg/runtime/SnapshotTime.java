package io.millrace.feature.iceberg.runtime;

/**
 * Chooses the timestamp of a table's next snapshot. Some engines read the newest snapshot that is not younger than their statement. The load that
 * triggers a commit comes after the statement began, so a snapshot stamped with the commit time would be invisible to the query that caused it.
 * Instead it gets the time at which its first record arrived. Confined to {@link TableUpdateScheduler}.
 */
final class SnapshotTime {
    /** Record timestamps are set by producers, so they are trusted only this far back. No load waits longer. */
    private static final long MAX_BACKDATING_MS = 60_000;

    private long pollStartMs;

    /** Every record that was readable at this time is in the table. */
    private long caughtUpMs = Long.MIN_VALUE;

    /** Call before reading the end offsets of the topic. */
    void onPollStart(long nowMs) {
        pollStartMs = nowMs;
    }

    /** The table now has everything up to those end offsets. */
    void markCaughtUp() {
        caughtUpMs = pollStartMs;
    }

    long timestampFor(long oldestRecordMs) {
        long earliestMs = Math.min(pollStartMs, Math.max(caughtUpMs, pollStartMs - MAX_BACKDATING_MS));
        return oldestRecordMs > pollStartMs ? earliestMs : Math.max(earliestMs, oldestRecordMs);
    }
}
