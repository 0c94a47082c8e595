package io.millrace.feature.queues.coordinator;

import java.util.List;

/**
 * The persisted state of one share partition. Immutable.
 *
 * @param stateEpoch bumped whenever an administrator sets the offset; writes with an older epoch are fenced
 * @param leaderEpoch the epoch of the last partition leader that wrote; -1 before the first
 * @param startOffset the first offset that is not completed; {@link #UNSET} until the first leader resolves it by the
 *     group's reset policy
 * @param settledCount the number of completed records after the start offset
 * @param runs the record states from the start offset on, in order; omitted from write responses
 * @param unlistedOffset the offset from which {@code runs} shows delayed records as completed, or {@link #ALL_LISTED}. {@link
 *     ShareCommand.ReadDelays} returns them
 * @param delayedCount the number of records whose delay has not ended; only in the response to a read
 */
public record ShareState(
        int stateEpoch,
        int leaderEpoch,
        long startOffset,
        long settledCount,
        List<StoredRun> runs,
        ShareTotals totals,
        long unlistedOffset,
        long delayedCount) {
    /** A start offset that has not been resolved yet. */
    public static final long UNSET = -1;

    /** The completed count in records from an older Kafka, which does not write it. */
    public static final long UNKNOWN_COUNT = -1;

    public static final long ALL_LISTED = Long.MAX_VALUE;

    public ShareState {
        runs = List.copyOf(runs);
    }

    /** Returns whether a record is certain to be completed. */
    public boolean isCompleted(long offset) {
        return offset < startOffset
                || (offset < unlistedOffset
                        && runs.stream()
                                .anyMatch(run -> run.first() <= offset
                                        && offset <= run.last()
                                        && run.state().isTerminal()));
    }

    /** Returns whether a worker has extended a lock that has not expired at a wall-clock time. */
    public boolean hasExtendedLock(long nowMs) {
        return runs.stream()
                .flatMap(run -> run.lock().stream())
                .anyMatch(lock -> lock.extended() && lock.untilMs() > nowMs);
    }

    /** Creates a state with only the fields that Kafka has. */
    public ShareState(int stateEpoch, int leaderEpoch, long startOffset, long settledCount, List<StoredRun> runs) {
        this(stateEpoch, leaderEpoch, startOffset, settledCount, runs, ShareTotals.ZERO, ALL_LISTED, 0);
    }
}
