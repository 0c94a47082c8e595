package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;

/** Describes the state of a transactional ID. Immutable. */
public record DescribeTransaction(String transactionalId) implements TransactionCommand<DescribeTransaction.Reply> {
    /** The current transaction metadata. Immutable. */
    public record Reply(Transaction transaction) {}

    @Override
    public void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisions.describe(this, replyTo, decisionBuilder);
    }
}
