package io.millrace.feature.queues.coordinator;

import java.util.List;
import java.util.Optional;

/**
 * A change to the persisted state of a share partition. Each event is one record of {@code __share_group_state}.
 * Immutable.
 */
public sealed interface ShareEvent {
    ShareKey key();

    /**
     * The full state of a share partition, except for the delays that it does not list. Those stay as they are.
     *
     * @param number the snapshot's sequence number, for diagnostics
     * @param createdMs the wall-clock time of the first write since initialization
     * @param writtenMs the wall-clock time of this record
     */
    record Snapshot(ShareKey key, int number, ShareState state, long createdMs, long writtenMs) implements ShareEvent {}

    /**
     * The changes since the partition's previous record.
     *
     * @param totals empty if they are unchanged or unknown
     */
    record Update(
            ShareKey key,
            int number,
            int leaderEpoch,
            long startOffset,
            long settledCount,
            List<StoredRun> changes,
            Optional<ShareTotals> totals)
            implements ShareEvent {
        public Update {
            changes = List.copyOf(changes);
        }

        public Update(
                ShareKey key,
                int number,
                int leaderEpoch,
                long startOffset,
                long settledCount,
                List<StoredRun> changes) {
            this(key, number, leaderEpoch, startOffset, settledCount, changes, Optional.empty());
        }
    }

    record Forgotten(ShareKey key) implements ShareEvent {}
}
