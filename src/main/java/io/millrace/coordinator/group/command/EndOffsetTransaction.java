package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;

/**
 * Ends a producer's transaction, committing or discarding its pending offsets. Immutable.
 *
 * @param producerEpoch the epoch of the transaction, or the next epoch if {@code epochBumped}
 * @param coordinatorEpoch the epoch of the transaction coordinator
 * @param epochBumped whether the epoch distinguishes this marker from those of the producer's other transactions (KIP-890)
 */
public record EndOffsetTransaction(
        long producerId, short producerEpoch, int coordinatorEpoch, boolean commit, boolean epochBumped)
        implements GroupCommand<EndOffsetTransaction.Reply> {

    /** The coordinator has recorded the end of the transaction. */
    public record Reply() {}

    /**
     * A deposed coordinator with no pending offsets must not acknowledge the marker, because its successor may have
     * some.
     */
    @Override
    public boolean needsLeadershipCheck() {
        return true;
    }

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.endOffsetTransaction(this, replyTo, decisionBuilder);
    }
}
