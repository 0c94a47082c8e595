package io.millrace.coordinator.transaction;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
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
final class Waiting {
    private static final int MAX_WAITING = 100;

    private final long patienceMs;
    private final Map<String, Deque<Parked<?>>> byId = new HashMap<>();
    private final Deque<Parked<?>> released = new ArrayDeque<>();

    private record Parked<R>(TransactionCommand<R> command, ReplyToken<R> replyTo) {
        void decideOn(TransactionDecisions decisions, Turn<TransactionEvent> turn) {
            command.decideOn(decisions, replyTo, turn);
        }
    }

    Waiting(long patienceMs) {
        this.patienceMs = patienceMs;
    }

    <R> void park(
            String transactionalId, TransactionCommand<R> command, ReplyToken<R> replyTo, Turn<TransactionEvent> turn) {
        Deque<Parked<?>> parked = byId.computeIfAbsent(transactionalId, id -> new ArrayDeque<>(1));
        if (parked.size() >= MAX_WAITING) {
            turn.refuse(replyTo, concurrent(transactionalId));
            return;
        }
        if (parked.isEmpty()) {
            turn.schedule(new TransactionTimer.Patience(transactionalId), patienceMs);
        }
        parked.add(new Parked<>(command, replyTo));
    }

    /** Releases the commands that waited for a transaction to complete, for {@link #decideReleased} to process. */
    void release(String transactionalId, Turn<TransactionEvent> turn) {
        Deque<Parked<?>> parked = byId.remove(transactionalId);
        if (parked != null) {
            turn.cancel(new TransactionTimer.Patience(transactionalId));
            released.addAll(parked);
        }
    }

    /** Processes the commands released in this decision, in arrival order. */
    void decideReleased(TransactionDecisions decisions, Turn<TransactionEvent> turn) {
        for (Parked<?> next = released.poll(); next != null; next = released.poll()) {
            next.decideOn(decisions, turn);
        }
    }

    void giveUp(String transactionalId, Turn<TransactionEvent> turn) {
        Deque<Parked<?>> parked = byId.remove(transactionalId);
        if (parked != null) {
            parked.forEach(waiting -> turn.refuse(waiting.replyTo(), concurrent(transactionalId)));
        }
    }

    private static Refusal concurrent(String transactionalId) {
        return new Refusal(
                Reason.CONCURRENT_TRANSACTIONS,
                "The previous transaction of '" + transactionalId + "' is still completing. Retry shortly.");
    }
}
