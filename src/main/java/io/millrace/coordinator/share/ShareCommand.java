package io.millrace.coordinator.share;

import io.millrace.coordinator.Command;
import java.util.List;

/** A wish about the stored state of one partition in one share group; it is answered with what is stored then. Immutable. */
public sealed interface ShareCommand extends Command<ShareState> {
    /** Stands for an epoch that the sender does not know, and that fences nobody. */
    int ANY_EPOCH = -1;

    ShareKey key();

    /** A leader that begins with an outdated state delivers again what is settled. */
    @Override
    default boolean needsLatest() {
        return true;
    }

    /** Begins where the group's policy says, unless it has begun ({@link ShareState#UNSET}), or begins anew at an offset. */
    record Initialize(ShareKey key, int stateEpoch, long startOffset) implements ShareCommand {}

    /** Reads all; a leader says its epoch, so that those before it cannot write any more. */
    record Read(ShareKey key, int leaderEpoch) implements ShareCommand {}

    /** Keeps what has changed, in the order in which it did. */
    record Write(
            ShareKey key, int stateEpoch, int leaderEpoch, long startOffset, long settledCount, List<StoredRun> changes)
            implements ShareCommand {
        public Write {
            changes = List.copyOf(changes);
        }
    }

    /** Forgets all, if there is something. */
    record Delete(ShareKey key) implements ShareCommand {}
}
