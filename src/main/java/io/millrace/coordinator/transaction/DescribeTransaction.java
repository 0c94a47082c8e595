package io.millrace.coordinator.transaction;

import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;

/** Describes the state of a transactional ID. Immutable. */
public record DescribeTransaction(String transactionalId) implements TransactionCommand<DescribeTransaction.Reply> {
    /** The current transaction metadata. Immutable. */
    public record Reply(Transaction transaction) {}

    @Override
    public void decideOn(TransactionDecisions decisions, ReplyToken<Reply> replyTo, Turn<TransactionEvent> turn) {
        decisions.describe(this, replyTo, turn);
    }
}
