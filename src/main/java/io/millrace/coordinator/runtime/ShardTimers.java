package io.millrace.coordinator.runtime;

import io.millrace.coordinator.TimerChange;
import io.millrace.coordinator.TimerKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * The scheduled timers of one shard, ordered by monotonic deadline.
 *
 * <p>Owned by the shard's context. Postponing a deadline, as sessions do on every heartbeat, updates a map entry
 * without reordering the queue: the queue keeps the earlier deadline and finds the later one when it expires. Bounded
 * by a small multiple of the number of scheduled timers.
 */
final class ShardTimers {
    private static final int STALE_ALLOWANCE = 64;

    private final Map<TimerKey, Armed> armed = new HashMap<>();
    private final PriorityQueue<Queued> queue =
            new PriorityQueue<>((one, other) -> Long.signum(one.deadlineNanos() - other.deadlineNanos()));

    /** A timer's deadline, and the time of its earliest queue entry. */
    private static final class Armed {
        private long deadlineNanos;
        private long queuedNanos;
    }

    private record Queued(TimerKey key, long deadlineNanos) {}

    /**
     * Schedules or cancels a timer.
     *
     * @param nowMs the current wall-clock time, the clock that the change's deadline uses
     * @param nowNanos the same instant on the monotonic clock
     */
    void change(TimerChange change, long nowMs, long nowNanos) {
        if (change instanceof TimerChange.Schedule schedule) {
            schedule(schedule.key(), nowNanos + (schedule.deadlineMs() - nowMs) * 1_000_000);
        } else {
            armed.remove(change.key());
            dropStale();
        }
    }

    private void schedule(TimerKey key, long deadlineNanos) {
        Armed timer = armed.get(key);
        if (timer == null) {
            timer = new Armed();
            armed.put(key, timer);
            enqueue(key, timer, deadlineNanos);
        } else if (deadlineNanos - timer.queuedNanos < 0) {
            enqueue(key, timer, deadlineNanos);
        }
        timer.deadlineNanos = deadlineNanos;
        dropStale();
    }

    private void enqueue(TimerKey key, Armed timer, long deadlineNanos) {
        timer.queuedNanos = deadlineNanos;
        queue.add(new Queued(key, deadlineNanos));
    }

    private void dropStale() {
        if (queue.size() > 2 * armed.size() + STALE_ALLOWANCE) {
            queue.clear();
            armed.forEach((key, timer) -> enqueue(key, timer, timer.deadlineNanos));
        }
    }

    /** Removes and returns the earliest expired timer. */
    Optional<TimerKey> pollDue(long nowNanos) {
        Queued next = queue.peek();
        while (next != null && next.deadlineNanos() - nowNanos <= 0) {
            queue.remove();
            Armed timer = armed.get(next.key());
            if (timer != null && timer.queuedNanos == next.deadlineNanos()) {
                if (timer.deadlineNanos - nowNanos <= 0) {
                    armed.remove(next.key());
                    return Optional.of(next.key());
                }
                enqueue(next.key(), timer, timer.deadlineNanos);
            }
            next = queue.peek();
        }
        return Optional.empty();
    }

    /** Returns when to poll next, which is at or before the earliest deadline. */
    OptionalLong nextPollNanos() {
        Queued next = queue.peek();
        return next == null ? OptionalLong.empty() : OptionalLong.of(next.deadlineNanos());
    }

    /** Returns the number of queue entries, including stale ones. */
    int queuedCount() {
        return queue.size();
    }
}
