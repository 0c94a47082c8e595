package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.List;

/** Dispatches each command and timer to its handler. Owned by the shard's worker. */
final class TransactionRouter implements TransactionCommandHandler {
    private final Transactions transactions;
    private final TransactionMemory memory;
    private final DeferredCommands deferredCommands;
    private final TransactionCompletion completion;
    private final InitProducerProcessor producers;
    private final AddPartitionsProcessor partitions;
    private final EndTransactionProcessor ends;
    private final TransactionTimeouts timeouts;
    private final IdExpiry expiry;

    TransactionRouter(TransactionSettings settings, Transactions transactions, TransactionMemory memory) {
        this.memory = memory;
        this.transactions = transactions;
        this.deferredCommands = new DeferredCommands(settings.deferTimeoutMs());
        this.completion = new TransactionCompletion(transactions, deferredCommands);
        this.producers = new InitProducerProcessor(settings, transactions, completion, deferredCommands, memory);
        this.partitions = new AddPartitionsProcessor(transactions, deferredCommands, memory);
        this.ends = new EndTransactionProcessor(transactions, completion, deferredCommands, memory);
        this.timeouts = new TransactionTimeouts(transactions, completion);
        this.expiry = new IdExpiry(settings, transactions);
    }

    <R> void decide(
            TransactionCommand<R> command, ReplyToken<R> replyTo, DecisionBuilder<TransactionEvent> decisionBuilder) {
        command.dispatch(this, replyTo, decisionBuilder);
        deferredCommands.dispatchReleased(this, decisionBuilder);
    }

    void onTimer(TransactionTimer timer, DecisionBuilder<TransactionEvent> decisionBuilder) {
        switch (timer) {
            case TransactionTimer.Timeout timeout -> timeouts.onTimeout(timeout.transactionalId(), decisionBuilder);
            case TransactionTimer.DeferTimeout patience ->
                deferredCommands.onTimeout(patience.transactionalId(), decisionBuilder);
            case TransactionTimer.SpillRetry _ -> memory.retry();
            case TransactionTimer.Expiry _ -> expiry.run(decisionBuilder);
        }
        deferredCommands.dispatchReleased(this, decisionBuilder);
    }

    /** Resumes the transactions that the log shows to be in progress. */
    void onLoaded(DecisionBuilder<TransactionEvent> decisionBuilder) {
        for (TransactionEntry entry : List.copyOf(transactions.open())) {
            String id = entry.id();
            Transaction transaction = entry.transaction();
            if (transaction.state() == TransactionState.ONGOING) {
                timeouts.resume(id, transaction, decisionBuilder);
            } else {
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
        TransactionListing listing = new TransactionListing(command.limit(), memory.maxListingBytes());
        collect(command, transactions.open(), listing, decisionBuilder.nowMs());
        if (command.includesIdle()) {
            transactions.idle().forEach(entries -> collect(command, entries, listing, decisionBuilder.nowMs()));
        }
        decisionBuilder.complete(replyTo, listing.result());
    }

    private static void collect(
            ListTransactions command, Iterable<TransactionEntry> entries, TransactionListing listing, long nowMs) {
        for (TransactionEntry entry : entries) {
            if (listing.isTooLarge()) {
                return;
            }
            if (command.matches(entry.id(), entry.transaction(), nowMs)) {
                listing.add(new ListTransactions.Listed(entry.id(), entry.transaction()));
            }
        }
    }
}
