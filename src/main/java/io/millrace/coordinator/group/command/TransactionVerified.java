package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.Optional;

/**
 * The transaction coordinator's response to {@link VerifyTransaction}. Immutable.
 *
 * @param error the error if this shard's partition is not part of the transaction
 */
public record TransactionVerified(long producerId, short producerEpoch, long attempt, Optional<OperationError> error)
        implements GroupCommand<TransactionVerified.Reply> {

    /** An empty acknowledgment. */
    public record Reply() {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.onTransactionVerified(this, replyTo, decisionBuilder);
    }
}
