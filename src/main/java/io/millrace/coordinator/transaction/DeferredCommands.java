package io.millrace.coordinator.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Commands that arrived while the previous transaction was completing. They are processed again once it completes,
 * which saves clients from retrying; if that takes too long, they fail with a retriable error. Soft state, owned by the
 * shard's worker.
 *
 * <p>Invariants: at most {@link #MAX_WAITING} commands wait per transactional ID, and released commands are processed
 * within the same decision.
 */
final class DeferredCommands {
    private static final int MAX_WAITING = 100;

    private final long timeoutMs;
    private final Map<String, Deque<Deferred<?>>> byId = new HashMap<>();
    private final Deque<Deferred<?>> released = new ArrayDeque<>();

    private record Deferred<R>(TransactionCommand<R> command, ReplyToken<R> replyTo) {
        void dispatch(TransactionCommandHandler decisions, DecisionBuilder<TransactionEvent> decisionBuilder) {
            command.dispatch(decisions, replyTo, decisionBuilder);
        }
    }

    DeferredCommands(long timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    <R> void defer(
            String transactionalId,
            TransactionCommand<R> command,
            ReplyToken<R> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        Deque<Deferred<?>> parked = byId.computeIfAbsent(transactionalId, id -> new ArrayDeque<>(1));
        if (parked.size() >= MAX_WAITING) {
            decisionBuilder.reject(replyTo, concurrent(transactionalId));
            return;
        }
        if (parked.isEmpty()) {
            decisionBuilder.schedule(new TransactionTimer.DeferTimeout(transactionalId), timeoutMs);
        }
        parked.add(new Deferred<>(command, replyTo));
    }

    /** Releases the commands that waited for a transaction to complete, for {@link #dispatchReleased} to process. */
    void release(String transactionalId, DecisionBuilder<TransactionEvent> decisionBuilder) {
        Deque<Deferred<?>> parked = byId.remove(transactionalId);
        if (parked != null) {
            decisionBuilder.cancel(new TransactionTimer.DeferTimeout(transactionalId));
            released.addAll(parked);
        }
    }

    /** Processes the commands released in this decision, in arrival order. */
    void dispatchReleased(TransactionCommandHandler decisions, DecisionBuilder<TransactionEvent> decisionBuilder) {
        for (Deferred<?> next = released.poll(); next != null; next = released.poll()) {
            next.dispatch(decisions, decisionBuilder);
        }
    }

    void onTimeout(String transactionalId, DecisionBuilder<TransactionEvent> decisionBuilder) {
        Deque<Deferred<?>> parked = byId.remove(transactionalId);
        if (parked != null) {
            parked.forEach(waiting -> decisionBuilder.reject(waiting.replyTo(), concurrent(transactionalId)));
        }
    }

    private static OperationError concurrent(String transactionalId) {
        return new OperationError(
                Reason.CONCURRENT_TRANSACTIONS,
                "The previous transaction of '" + transactionalId + "' is still completing. Retry shortly.");
    }
}
