package io.millrace.feature.schedules.delivery;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import java.util.OptionalLong;

/**
 * Selects which of its transactional IDs a dispatcher uses. A transaction cannot complete while one of its partitions
 * rejects the marker, and until then its ID is unusable, even for writing to the DLQ. Confined to the dispatcher's thread.
 */
final class ProducerSlots {
    /** Longer than a failover takes. Only slot 0 is fenced by the next leader, so it is not given up lightly. */
    static final long BLOCKED_MS = 30_000;

    private static final int SLOTS = 1_000;

    private final Clock clock;
    private int current;
    private OptionalLong blockedSinceMs = OptionalLong.empty();

    ProducerSlots(Clock clock) {
        this.clock = clock;
    }

    int current() {
        return current;
    }

    /** Takes note of the result of initializing the current slot's producer. */
    void onInitialized(Outcome<?> result) {
        if (!(result instanceof Outcome.Refused<?> refused)) {
            blockedSinceMs = OptionalLong.empty();
            return;
        }
        Reason reason = refused.error().reason();
        if (reason == Reason.CONCURRENT_TRANSACTIONS || reason == Reason.TIMED_OUT) {
            blockedSinceMs = OptionalLong.of(blockedSinceMs.orElse(clock.monotonicMs()));
            if (clock.monotonicMs() - blockedSinceMs.getAsLong() >= BLOCKED_MS) {
                current = (current + 1) % SLOTS;
            }
        }
    }
}
