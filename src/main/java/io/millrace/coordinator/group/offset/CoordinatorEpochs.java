package io.millrace.coordinator.group.offset;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The epoch of the transaction coordinator that ended each producer's last transaction in a shard, which fences the markers of deposed
 * coordinators. A producer is remembered for at least a day, unless there are too many. Owned by its coordinator.
 */
final class CoordinatorEpochs {
    private static final int MAX_PRODUCERS = 10_000;
    private static final long PERIOD_MS = Duration.ofDays(1).toMillis();
    private static final int ENTRY_BYTES = 88;

    /** The entries of the current and of the previous period, oldest first. */
    private Map<Long, Integer> current = new LinkedHashMap<>();

    private Map<Long, Integer> previous = new LinkedHashMap<>();
    private long periodStartMs;

    void put(long producerId, int coordinatorEpoch) {
        previous.remove(producerId);
        current.remove(producerId);
        current.put(producerId, coordinatorEpoch);
        if (current.size() + previous.size() > MAX_PRODUCERS) {
            Map<Long, Integer> oldest = previous.isEmpty() ? current : previous;
            oldest.remove(oldest.keySet().iterator().next());
        }
    }

    /** Returns -1 for an unknown producer. */
    int of(long producerId) {
        return current.getOrDefault(producerId, previous.getOrDefault(producerId, -1));
    }

    /** Call it periodically. */
    void expire(long nowMs) {
        if (nowMs - periodStartMs >= PERIOD_MS) {
            previous = current;
            current = new LinkedHashMap<>();
            periodStartMs = nowMs;
        }
    }

    long heapBytes() {
        return (long) (current.size() + previous.size()) * ENTRY_BYTES;
    }
}
