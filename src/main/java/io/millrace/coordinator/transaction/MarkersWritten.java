package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;

/** Reports that {@link WriteMarkers} has written a marker to every partition of a prepared transaction. Immutable. */
public record MarkersWritten(String transactionalId, ProducerIdentity producer)
        implements TransactionCommand<MarkersWritten.Reply> {
    /** The transaction is complete, or already was. */
    public record Reply() {}

    @Override
    public void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisions.onMarkersWritten(this, replyTo, decisionBuilder);
    }
}
