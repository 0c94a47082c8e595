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
 */
public record ShareState(int stateEpoch, int leaderEpoch, long startOffset, long settledCount, List<StoredRun> runs) {
    /** A start offset that has not been resolved yet. */
    public static final long UNSET = -1;

    /** The completed count in records from an older Kafka, which does not write it. */
    public static final long UNKNOWN_COUNT = -1;

    public ShareState {
        runs = List.copyOf(runs);
    }

    ShareState withoutRuns() {
        return new ShareState(stateEpoch, leaderEpoch, startOffset, settledCount, List.of());
    }
}
