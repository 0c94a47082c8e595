package io.millrace.partition.waiting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one owner, arranged so that its timers visit only those that have something due.
 *
 * <p>A partition is <em>active</em> from a change until the owner finds that time alone can no longer affect it. Every partition
 * also has a periodic check. All checks have the same interval, so a FIFO queue keeps them in deadline order.
 *
 * <p>Confined to the owner's context. Activating a partition allocates nothing. A removed entry releases its partition at once, and
 * is dropped when a timer next reaches it.
 */
public final class PartitionSchedule<P> {
    private final long checkIntervalMs;
    private final ArrayDeque<Entry<P>> byCheckDeadline = new ArrayDeque<>();
    private final ArrayList<Entry<P>> active = new ArrayList<>();
    private int size;

    /** A partition's place in one schedule. A partition that moves to another owner gets a new entry there. */
    public static final class Entry<P> {
        private @Nullable P partition;
        private boolean active;
        private long checkDeadlineMs;

        private Entry(P partition, long checkDeadlineMs) {
            this.partition = partition;
            this.checkDeadlineMs = checkDeadlineMs;
        }
    }

    public PartitionSchedule(long checkIntervalMs) {
        this.checkIntervalMs = checkIntervalMs;
    }

    /** Adds an active partition. */
    public Entry<P> add(P partition, long nowMs) {
        Entry<P> entry = new Entry<>(partition, nowMs + checkIntervalMs);
        byCheckDeadline.addLast(entry);
        active.ensureCapacity(++size);
        activate(entry);
        return entry;
    }

    /** Removes a partition, unless it has already been removed. */
    public void remove(Entry<P> entry) {
        if (entry.partition != null) {
            entry.partition = null;
            size--;
        }
    }

    public int size() {
        return size;
    }

    /** Returns a copy of all partitions, active or not. */
    public List<P> all() {
        List<P> all = new ArrayList<>(size);
        for (Entry<P> entry : byCheckDeadline) {
            if (entry.partition != null) {
                all.add(entry.partition);
            }
        }
        return all;
    }

    /** Returns an arbitrary partition, if there is one. */
    public Optional<P> any() {
        for (Entry<P> entry : byCheckDeadline) {
            if (entry.partition != null) {
                return Optional.of(entry.partition);
            }
        }
        return Optional.empty();
    }

    public void activate(Entry<P> entry) {
        if (!entry.active) {
            entry.active = true;
            active.add(entry);
        }
    }

    public void forEachActive(Consumer<P> action) {
        for (int i = 0; i < active.size(); i++) {
            P partition = active.get(i).partition;
            if (partition != null) {
                action.accept(partition);
            }
        }
    }

    /** Deactivates the partitions that are idle. The predicate must not modify this schedule. */
    public void deactivateIf(Predicate<P> isIdle) {
        active.removeIf(entry -> {
            entry.active = entry.partition != null && !isIdle.test(entry.partition);
            return !entry.active;
        });
    }

    /**
     * Runs the checks that are due, the most overdue first.
     *
     * @param check returns false to postpone this check and the remaining ones to the next call
     */
    public void runDueChecks(long nowMs, Predicate<P> check) {
        Entry<P> next = byCheckDeadline.peekFirst();
        while (next != null
                && next.checkDeadlineMs <= nowMs
                && (next.partition == null || check.test(next.partition))) {
            byCheckDeadline.removeFirst();
            if (next.partition != null) {
                next.checkDeadlineMs = nowMs + checkIntervalMs;
                byCheckDeadline.addLast(next);
            }
            next = byCheckDeadline.peekFirst();
        }
    }
}
