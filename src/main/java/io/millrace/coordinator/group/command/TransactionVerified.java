package io.millrace.coordinator.group.command;

import io.millrace.common.Refusal;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.Optional;

/**
 * The transaction coordinator's response to {@link VerifyTransaction}. Immutable.
 *
 * @param refusal the error if this shard's partition is not part of the transaction
 */
public record TransactionVerified(long producerId, short producerEpoch, long attempt, Optional<Refusal> refusal)
        implements GroupCommand<TransactionVerified.Reply> {

    /** An empty acknowledgment. */
    public record Reply() {}

    @Override
    public void decideOn(GroupDecisions decisions, ReplyToken<Reply> replyTo, Turn<GroupEvent> turn) {
        decisions.verified(this, replyTo, turn);
    }
}
