package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import java.util.List;
import java.util.Map;

/**
 * Removes transactional IDs that have been unused for {@code transactional.id.expiration.ms}. Works in slices, so that
 * a shard with many expired IDs does not stall. Has no state of its own.
 */
final class IdExpiry {
    /** The maximum number of IDs per slice. The rest follow immediately in the next iteration. */
    static final int SLICE = 1_000;

    private final TransactionSettings settings;
    private final Transactions transactions;

    IdExpiry(TransactionSettings settings, Transactions transactions) {
        this.settings = settings;
        this.transactions = transactions;
    }

    void scheduleNext(DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisionBuilder.schedule(new TransactionTimer.Expiry(), settings.expiryCheckIntervalMs());
    }

    void run(DecisionBuilder<TransactionEvent> decisionBuilder) {
        List<String> expired = transactions.all().entrySet().stream()
                // A timestamp in the future, after the clock was set back, must not hide the IDs after it.
                .filter(entry -> entry.getValue().updatedMs() <= decisionBuilder.nowMs())
                .takeWhile(entry -> decisionBuilder.nowMs() - entry.getValue().updatedMs() >= settings.idExpirationMs())
                .filter(entry -> entry.getValue().state().isIdle())
                .limit(SLICE)
                .map(Map.Entry::getKey)
                .toList();
        expired.forEach(id -> decisionBuilder.emit(new TransactionEvent.Forgotten(id)));
        if (expired.size() < SLICE) {
            scheduleNext(decisionBuilder);
        } else {
            decisionBuilder.schedule(new TransactionTimer.Expiry(), 0);
        }
    }
}
