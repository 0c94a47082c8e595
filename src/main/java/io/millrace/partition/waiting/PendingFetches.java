package io.millrace.partition.waiting;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The fetches that are parked on one partition, like Kafka's fetch purgatory.
 *
 * <p>Thread-safe because the set is concurrent: event loops park and unpark without a hop to the owner. No wakeup is
 * lost if a fetch first parks and then rechecks the snapshot, and the owner first publishes the snapshot and then
 * wakes. Bounded by the fetches in flight, with one entry each.
 */
public final class PendingFetches {
    private final Set<FetchWaiter> waiters = ConcurrentHashMap.newKeySet(1);

    public void park(FetchWaiter waiter) {
        waiters.add(waiter);
    }

    public void unpark(FetchWaiter waiter) {
        waiters.remove(waiter);
    }

    public boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** Notifies the waiters of progress. Costs a single check if there are none. */
    public void wake(PartitionSnapshot before, PartitionSnapshot after, Completions completions) {
        if (waiters.isEmpty()) {
            return;
        }
        for (FetchWaiter waiter : waiters) {
            if (waiter.onAdvanced(before, after)) {
                completions.add(waiter);
            }
        }
    }

    /** Wakes all waiters, so that they read again. */
    public void wakeAll(Completions completions) {
        for (FetchWaiter waiter : waiters) {
            if (waiter.onStateChanged()) {
                completions.add(waiter);
            }
        }
    }
}
