package io.millrace.feature.queues.coordinator;

import io.millrace.coordinator.Command;
import java.util.List;
import java.util.Optional;

/** A request on the persisted state of one share partition. The response is the resulting state. Immutable. */
public sealed interface ShareCommand extends Command<ShareState> {
    /** An epoch that the sender does not know. It causes no fencing. */
    int ANY_EPOCH = -1;

    ShareKey key();

    /** A leader that starts from stale state would redeliver completed records. */
    @Override
    default boolean needsLeadershipCheck() {
        return true;
    }

    /**
     * Resets the state to a start offset. With {@link ShareState#UNSET}, existing state is kept, and new state starts
     * where the group's reset policy says. Existing state is also kept with {@link #ANY_EPOCH}.
     */
    record Initialize(ShareKey key, int stateEpoch, long startOffset) implements ShareCommand {}

    /** Reads the whole state. A leader passes its epoch to fence writes from earlier leaders. */
    record Read(ShareKey key, int leaderEpoch) implements ShareCommand {}

    /** Reads the next delayed runs, from the {@linkplain ShareState#unlistedOffset offset} that the previous read returned. */
    record ReadDelays(ShareKey key, long fromOffset) implements ShareCommand {}

    /** Reads all runs, delayed or not, from an offset up to the unlisted offset of the response. */
    record ReadPage(ShareKey key, long fromOffset) implements ShareCommand {}

    /**
     * Persists state changes, in the order in which they happened.
     *
     * @param totals empty to keep the stored ones
     */
    record Write(
            ShareKey key,
            int stateEpoch,
            int leaderEpoch,
            long startOffset,
            long completedCount,
            List<StoredRun> changes,
            Optional<ShareTotals> totals)
            implements ShareCommand {
        public Write {
            changes = List.copyOf(changes);
        }

        public Write(
                ShareKey key,
                int stateEpoch,
                int leaderEpoch,
                long startOffset,
                long completedCount,
                List<StoredRun> changes) {
            this(key, stateEpoch, leaderEpoch, startOffset, completedCount, changes, Optional.empty());
        }
    }

    /** Deletes the state, if any. */
    record Delete(ShareKey key) implements ShareCommand {}
}
