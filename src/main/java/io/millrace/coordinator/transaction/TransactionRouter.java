package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import java.util.List;

/** Dispatches each command and timer to its handler. Owned by the shard's worker. */
final class TransactionRouter implements TransactionCommandHandler {
    private final Transactions transactions;
    private final DeferredCommands deferredCommands;
    private final TransactionCompletion completion;
    private final InitProducerProcessor producers;
    private final AddPartitionsProcessor partitions;
    private final EndTransactionProcessor ends;
    private final TransactionTimeouts timeouts;
    private final IdExpiry expiry;

    TransactionRouter(TransactionSettings settings, Transactions transactions, HeapShare heap) {
        this.transactions = transactions;
        this.deferredCommands = new DeferredCommands(settings.deferTimeoutMs());
        this.completion = new TransactionCompletion(transactions, deferredCommands);
        this.producers = new InitProducerProcessor(settings, transactions, completion, deferredCommands, heap);
        this.partitions = new AddPartitionsProcessor(transactions, deferredCommands, heap);
        this.ends = new EndTransactionProcessor(transactions, completion, deferredCommands);
        this.timeouts = new TransactionTimeouts(transactions, completion);
        this.expiry = new IdExpiry(settings, transactions);
    }

    <R> void decide(
            TransactionCommand<R> command, ReplyToken<R> replyTo, DecisionBuilder<TransactionEvent> decisionBuilder) {
        command.dispatch(this, replyTo, decisionBuilder);
        deferredCommands.dispatchReleased(this, decisionBuilder);
    }

    void onTimer(TransactionTimer timer, DecisionBuilder<TransactionEvent> decisionBuilder) {
        if (timer instanceof TransactionTimer.Timeout timeout) {
            timeouts.onTimeout(timeout.transactionalId(), decisionBuilder);
        } else if (timer instanceof TransactionTimer.DeferTimeout patience) {
            deferredCommands.onTimeout(patience.transactionalId(), decisionBuilder);
        } else {
            expiry.run(decisionBuilder);
        }
        deferredCommands.dispatchReleased(this, decisionBuilder);
    }

    /** Resumes the transactions that the log shows to be in progress. */
    void onLoaded(DecisionBuilder<TransactionEvent> decisionBuilder) {
        for (String id : List.copyOf(transactions.all().keySet())) {
            Transaction transaction = transactions.find(id).orElseThrow();
            if (transaction.state() == TransactionState.ONGOING) {
                timeouts.resume(id, transaction, decisionBuilder);
            } else if (transaction.state().isPrepared()) {
                completion.requestMarkers(id, transaction, decisionBuilder);
            }
        }
        expiry.scheduleNext(decisionBuilder);
    }

    @Override
    public void initProducer(
            InitProducer command,
            ReplyToken<InitProducer.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        producers.init(command, replyTo, decisionBuilder);
    }

    @Override
    public void addPartitions(
            AddPartitions command,
            ReplyToken<AddPartitions.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        partitions.add(command, replyTo, decisionBuilder);
    }

    @Override
    public void end(
            EndTransaction command,
            ReplyToken<EndTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        ends.end(command, replyTo, decisionBuilder);
    }

    @Override
    public void abort(
            AbortTimedOut command,
            ReplyToken<AbortTimedOut.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        timeouts.abort(command, replyTo, decisionBuilder);
    }

    @Override
    public void onMarkersWritten(
            MarkersWritten command,
            ReplyToken<MarkersWritten.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        String id = command.transactionalId();
        transactions
                .find(id)
                .filter(found -> found.state().isPrepared() && found.producer().equals(command.producer()))
                .ifPresent(prepared -> completion.complete(id, prepared, decisionBuilder));
        decisionBuilder.respond(replyTo, new MarkersWritten.Reply());
    }

    @Override
    public void describe(
            DescribeTransaction command,
            ReplyToken<DescribeTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        transactions
                .find(command.transactionalId())
                .ifPresentOrElse(
                        found -> decisionBuilder.respond(replyTo, new DescribeTransaction.Reply(found)),
                        () -> decisionBuilder.reject(replyTo, TransactionErrors.notFound(command.transactionalId())));
    }

    @Override
    public void list(
            ListTransactions command,
            ReplyToken<ListTransactions.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        List<ListTransactions.Listed> listed = transactions.all().entrySet().stream()
                .filter(entry -> command.matches(entry.getKey(), entry.getValue(), decisionBuilder.nowMs()))
                .map(entry -> new ListTransactions.Listed(entry.getKey(), entry.getValue()))
                .toList();
        decisionBuilder.respond(replyTo, new ListTransactions.Reply(listed));
    }
}
