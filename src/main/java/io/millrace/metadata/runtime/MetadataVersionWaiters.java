package io.millrace.metadata.runtime;

import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Callers waiting for this broker to apply a metadata version. Owned by the controller's worker. Invariant: there are
 * at most {@link #MAX_WAITING} waiters, each for a future version.
 */
final class MetadataVersionWaiters {
    static final int MAX_WAITING = 10_000;

    private final PriorityQueue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::version));

    private record Waiter(long version, Promise<Boolean> applied) {}

    /**
     * Completes {@code acting} with true in {@link #onApplied}, or immediately with false if there are too many waiters.
     */
    void add(long version, Promise<Boolean> acting) {
        if (waiters.size() == MAX_WAITING) {
            acting.complete(false);
        } else {
            waiters.add(new Waiter(version, acting));
        }
    }

    /** Called when this broker has applied the version. */
    void onApplied(long version) {
        for (Waiter first = waiters.peek(); first != null && first.version() <= version; first = waiters.peek()) {
            waiters.remove();
            first.applied().complete(true);
        }
    }

    /** Completes all waiters with false, because no further version will be applied. */
    void close() {
        waiters.forEach(wait -> wait.applied().complete(false));
        waiters.clear();
    }
}
