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

    private final PriorityQueue<Wait> waits = new PriorityQueue<>(Comparator.comparingLong(Wait::version));

    private record Wait(long version, Promise<Boolean> acting) {}

    /**
     * Completes {@code acting} with true in {@link #reached}, or immediately with false if there are too many waiters.
     */
    void add(long version, Promise<Boolean> acting) {
        if (waits.size() == MAX_WAITING) {
            acting.complete(false);
        } else {
            waits.add(new Wait(version, acting));
        }
    }

    /** Called when this broker has applied the version. */
    void reached(long version) {
        for (Wait first = waits.peek(); first != null && first.version() <= version; first = waits.peek()) {
            waits.remove();
            first.acting().complete(true);
        }
    }

    /** Completes all waiters with false, because no further version will be applied. */
    void end() {
        waits.forEach(wait -> wait.acting().complete(false));
        waits.clear();
    }
}
