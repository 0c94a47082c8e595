package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;

/** A visitor with one handler method for each {@link TransactionCommand}. */
interface TransactionCommandHandler {
    void initProducer(
            InitProducer command,
            ReplyToken<InitProducer.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);

    void addPartitions(
            AddPartitions command,
            ReplyToken<AddPartitions.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);

    void end(
            EndTransaction command,
            ReplyToken<EndTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);

    void abort(
            AbortTimedOut command,
            ReplyToken<AbortTimedOut.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);

    void onMarkersWritten(
            MarkersWritten command,
            ReplyToken<MarkersWritten.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);

    void describe(
            DescribeTransaction command,
            ReplyToken<DescribeTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);

    void list(
            ListTransactions command,
            ReplyToken<ListTransactions.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder);
}
