package io.millrace.feature.queues.coordinator;

import java.util.List;

/**
 * A change to the persisted state of a share partition. Each event is one record of {@code __share_group_state}.
 * Immutable.
 */
public sealed interface ShareEvent {
    ShareKey key();

    /**
     * The full state of a share partition.
     *
     * @param number the snapshot's sequence number, for diagnostics
     * @param createdMs the wall-clock time of the first write since initialization
     * @param writtenMs the wall-clock time of this record
     */
    record Snapshot(ShareKey key, int number, ShareState state, long createdMs, long writtenMs) implements ShareEvent {}

    /** The changes since the partition's previous record. */
    record Update(
            ShareKey key, int number, int leaderEpoch, long startOffset, long settledCount, List<StoredRun> changes)
            implements ShareEvent {
        public Update {
            changes = List.copyOf(changes);
        }
    }

    record Forgotten(ShareKey key) implements ShareEvent {}
}
