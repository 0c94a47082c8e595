package io.millrace.coordinator.transaction;

import io.millrace.common.Invariants;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;

/**
 * The transaction coordinator for one partition of {@code __transaction_state}. Handles {@link TransactionCommand}s.
 * Owned by the shard's worker.
 */
public final class TransactionCoordinator implements Coordinator<TransactionEvent> {
    /** The part of {@code heap.transactions.max.bytes} that is reserved for the transactions of existing IDs. */
    public static final int RESERVED_PERCENT = 25;

    private final Transactions transactions = new Transactions();
    private final TransactionRouter router;
    private final HeapShare heap;

    public TransactionCoordinator(TransactionSettings settings, CoordinatorHeap nodeHeap) {
        this.heap = nodeHeap.open();
        this.router = new TransactionRouter(settings, transactions, heap);
    }

    @Override
    public <R> Decision<TransactionEvent> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        Invariants.check(command instanceof TransactionCommand, "not a transaction command: %s", command);
        DecisionBuilder<TransactionEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        router.decide((TransactionCommand<R>) command, replyTo, decisionBuilder);
        return decisionBuilder.build();
    }

    @Override
    public Decision<TransactionEvent> onTimer(TimerKey timer, long nowMs) {
        DecisionBuilder<TransactionEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        router.onTimer((TransactionTimer) timer, decisionBuilder);
        return decisionBuilder.build();
    }

    @Override
    public void apply(TransactionEvent event) {
        transactions.apply(event);
        heap.resize(transactions.heapBytes());
    }

    @Override
    public void onUnloaded() {
        heap.release();
    }

    @Override
    public Decision<TransactionEvent> onLoaded(long nowMs) {
        DecisionBuilder<TransactionEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        heap.onLoaded();
        router.onLoaded(decisionBuilder);
        return decisionBuilder.build();
    }

    /** Returns the durable state, for comparing two state machines. */
    Transactions transactions() {
        return transactions;
    }
}
