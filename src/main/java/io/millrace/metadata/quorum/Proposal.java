package io.millrace.metadata.quorum;

import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.store.CommitOutcome;
import java.util.List;
import java.util.function.Consumer;

/**
 * Changes that this node wants to commit. Immutable.
 *
 * @param expectedVersion the version of the image that the changes were computed from
 * @param deadlineMs on the node's clock; after it, the outcome is reported as unknown
 * @param reply called once, on the context that owns the node
 */
public record Proposal(List<MetadataChange> changes, long expectedVersion, long deadlineMs, Consumer<Result> reply) {
    public Proposal {
        changes = List.copyOf(changes);
    }

    /** The result of a proposal. */
    public sealed interface Result {}

    /** The proposal was committed, or lost to a concurrent one. */
    public record Decided(CommitOutcome outcome) implements Result {}

    /**
     * The proposal was rejected and will never be committed.
     *
     * @param reason a user-facing message
     */
    public record Rejected(String reason) implements Result {}

    /**
     * The outcome is unknown: the proposal may still be committed.
     *
     * @param reason a user-facing message
     */
    public record Undecided(String reason) implements Result {}
}
