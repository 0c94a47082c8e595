package io.millrace.coordinator.transaction;

import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;

/** Reports that {@link WriteMarkers} has written a marker to every partition of a prepared transaction. Immutable. */
public record MarkersWritten(String transactionalId, ProducerIdentity producer)
        implements TransactionCommand<MarkersWritten.Reply> {
    /** The transaction is complete, or already was. */
    public record Reply() {}

    @Override
    public void decideOn(TransactionDecisions decisions, ReplyToken<Reply> replyTo, Turn<TransactionEvent> turn) {
        decisions.written(this, replyTo, turn);
    }
}
