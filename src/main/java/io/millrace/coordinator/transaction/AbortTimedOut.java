package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;

/**
 * Aborts a timed-out transaction with the producer ID that {@link FreshProducerIdForAbort} requested. Immutable.
 *
 * @param producer the producer whose transaction timed out
 */
public record AbortTimedOut(String transactionalId, ProducerIdentity producer, long freshProducerId)
        implements TransactionCommand<AbortTimedOut.Reply> {
    /** The transaction is being aborted, if it was still the current one. */
    public record Reply() {}

    @Override
    public void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisions.abort(this, replyTo, decisionBuilder);
    }
}
