package io.millrace.coordinator.transaction;

import io.millrace.common.Invariants;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;
import io.millrace.coordinator.Turn;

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
        Turn<TransactionEvent> turn = new Turn<>(nowMs, this::apply);
        router.decide((TransactionCommand<R>) command, replyTo, turn);
        return turn.decision();
    }

    @Override
    public Decision<TransactionEvent> fire(TimerKey timer, long nowMs) {
        Turn<TransactionEvent> turn = new Turn<>(nowMs, this::apply);
        router.fire((TransactionTimer) timer, turn);
        return turn.decision();
    }

    @Override
    public void apply(TransactionEvent event) {
        transactions.apply(event);
        heap.resize(transactions.heapBytes());
    }

    @Override
    public void unloaded() {
        heap.release();
    }

    @Override
    public Decision<TransactionEvent> loaded(long nowMs) {
        Turn<TransactionEvent> turn = new Turn<>(nowMs, this::apply);
        heap.loaded();
        router.loaded(turn);
        return turn.decision();
    }

    /** Returns the durable state, for comparing two state machines. */
    Transactions transactions() {
        return transactions;
    }
}
