package io.millrace.coordinator.transaction;

import io.millrace.coordinator.Command;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;

/**
 * A request to the transaction coordinator. Immutable.
 *
 * @param <R> the result type of a successful command
 */
public sealed interface TransactionCommand<R> extends Command<R>
        permits InitProducer,
                AddPartitions,
                EndTransaction,
                AbortTimedOut,
                MarkersWritten,
                DescribeTransaction,
                ListTransactions {
    /** Dispatches this command to its handler method. */
    void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<R> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);
}
