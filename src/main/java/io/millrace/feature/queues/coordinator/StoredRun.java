package io.millrace.feature.queues.coordinator;

import java.util.Optional;

/**
 * A persisted range of records in the same state. Immutable.
 *
 * @param first the first offset
 * @param last the last offset, inclusive
 * @param state never ACQUIRED, as in Kafka. A running job is AVAILABLE, and has a lock
 * @param deliveries the delivery count
 * @param dueMs when delayed records become available, or 0 if they were not delayed. It is wall-clock time, except in a {@link
 *     SharePartition}
 */
public record StoredRun(
        long first, long last, RecordState state, int deliveries, long dueMs, Optional<StoredLock> lock) {
    /** The due time of a delay that has ended, on any clock. */
    static final long OVERDUE = 1;

    public StoredRun(long first, long last, RecordState state, int deliveries) {
        this(first, last, state, deliveries, 0);
    }

    public StoredRun(long first, long last, RecordState state, int deliveries, long dueMs) {
        this(first, last, state, deliveries, dueMs, Optional.empty());
    }

    public boolean isDelayed() {
        return dueMs > 0;
    }

    /** Converts the due time or the lock between two clocks, given what each of them shows now. */
    public StoredRun onClock(long fromNowMs, long toNowMs) {
        if (lock.isPresent()) {
            return new StoredRun(first, last, state, deliveries, 0, lock.map(held -> held.onClock(fromNowMs, toNowMs)));
        }
        return isDelayed()
                ? new StoredRun(
                        first, last, state, deliveries, dueMs > fromNowMs ? dueMs - fromNowMs + toNowMs : OVERDUE)
                : this;
    }
}
