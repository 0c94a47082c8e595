package io.millrace.metadata.store;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Port to the authoritative store of cluster metadata: the local metadata log on a standalone broker, the replicated
 * metadata log in a cluster. Owned by the controller's worker, which may block.
 *
 * <ol>
 * <li>A commit is atomic. Once reported as committed, it survives a simultaneous crash of all brokers.
 * <li>A commit succeeds only against the version it was computed from.
 * <li>A commit that failed with an exception may still take effect later, so the caller must read {@link #state} again.
 * </ol>
 */
public interface ClusterStore extends AutoCloseable {
    /** How often a caller recomputes a change. Brokers take turns, so one conflict for every other broker is normal. */
    int MAX_CONFLICTS = 1_000;

    /** Returns the latest state known to be durable. Callable from any thread. */
    ClusterState state();

    /**
     * Registers a listener that is called whenever a commit by another broker advances {@link #state}. It runs on any
     * thread and must not block. A store with a single writer never calls it.
     */
    default void onChange(Consumer<ClusterState> listener) {}

    /**
     * Commits the changes atomically and durably.
     *
     * @param expectedVersion the version of the image that the changes were computed from
     * @throws IOException if the changes could not be made durable; the message says where and why
     */
    CommitOutcome commit(List<MetadataChange> changes, long expectedVersion) throws IOException;

    /** Returns false if a commit would probably have to wait for a quorum. Callable from any thread. */
    default boolean hasQuorum() {
        return true;
    }

    /**
     * Returns the version of the last entry in this broker's copy of the log, which may not be committed yet. It includes
     * every entry that the broker has acknowledged. Empty if that is unknown, as after the loss of a disk. Callable from any thread.
     */
    default OptionalLong logEndVersion() {
        return OptionalLong.empty();
    }

    /** From now on, a commit fails instead of waiting for a quorum that is unavailable. Callable from any thread. */
    default void stopWaitingForQuorum() {}

    @Override
    void close() throws IOException;
}
