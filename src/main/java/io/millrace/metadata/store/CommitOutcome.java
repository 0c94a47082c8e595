package io.millrace.metadata.store;

import io.millrace.metadata.ClusterState;

/** The result of a commit to the {@link ClusterStore}. Immutable. */
public sealed interface CommitOutcome {
    /** The changes are durable, and {@code state} includes them. */
    record Committed(ClusterState state) implements CommitOutcome {}

    /** Another broker committed first. Recompute the changes against {@code current}. */
    record Conflict(ClusterState current) implements CommitOutcome {}
}
