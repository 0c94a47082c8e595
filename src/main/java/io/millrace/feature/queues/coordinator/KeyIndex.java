package io.millrace.feature.queues.coordinator;

import io.millrace.log.record.RecordKey;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The uncompleted records of a look-ahead, in one queue per key. Owned by its {@link KeyOrdering}.
 *
 * <p>Invariant: a record is ready if and only if it is available and first in its queue. A completed record stays in
 * its queue until its state is persisted. Otherwise a new leader could redeliver it after its successor.
 */
final class KeyIndex {
    private static final int RECORD_BYTES = 170;
    private static final int KEY_BYTES = 230;

    private final TreeMap<Long, Entry> byOffset = new TreeMap<>();
    private final Map<RecordKey, KeyQueue> byKey = new HashMap<>();
    private final NavigableSet<Long> ready = new TreeSet<>();
    private final Deque<Completion> completions = new ArrayDeque<>();
    private long keyBytes;

    private static final class Entry {
        private final long offset;
        /** Null for a record without a key. */
        private final @Nullable KeyQueue queue;

        private boolean available;

        private Entry(long offset, @Nullable KeyQueue queue, boolean available) {
            this.offset = offset;
            this.queue = queue;
            this.available = available;
        }
    }

    private record KeyQueue(RecordKey key, Deque<Entry> entries) {}

    private record Completion(long offset, long write) {}

    /** A key, the offset of its first record, and the number of records that wait for that one. */
    record Backlog(RecordKey key, long offset, int waiting) {}

    /** Adds a record, whose offset must be greater than all others. */
    void add(long offset, @Nullable RecordKey key, boolean available) {
        KeyQueue queue = key == null ? null : byKey.computeIfAbsent(key, this::newQueue);
        Entry entry = new Entry(offset, queue, available);
        byOffset.put(offset, entry);
        if (queue != null) {
            queue.entries().addLast(entry);
        }
        updateReadiness(entry);
    }

    private KeyQueue newQueue(RecordKey key) {
        keyBytes += heapBytes(key);
        return new KeyQueue(key, new ArrayDeque<>(1));
    }

    /** Applies a state change, which the state write with this number persists. Returns how many records it affects. */
    int update(long first, long last, Delivery delivery, long write) {
        int updated = 0;
        for (Entry entry : byOffset.subMap(first, true, last, true).values()) {
            entry.available = delivery.isAvailable();
            updateReadiness(entry);
            if (delivery.state().isTerminal()) {
                completions.addLast(new Completion(entry.offset, write));
            }
            updated++;
        }
        return updated;
    }

    /** Removes the records that were completed by the state writes up to this number. */
    void onPersisted(long write) {
        while (!completions.isEmpty() && completions.getFirst().write() <= write) {
            Entry entry = byOffset.remove(completions.removeFirst().offset());
            if (entry != null && entry.queue != null) {
                dequeue(entry.queue, entry);
            }
        }
    }

    private void dequeue(KeyQueue queue, Entry entry) {
        queue.entries().removeFirstOccurrence(entry);
        if (queue.entries().isEmpty()) {
            byKey.remove(queue.key());
            keyBytes -= heapBytes(queue.key());
        } else {
            updateReadiness(queue.entries().getFirst());
        }
    }

    private void updateReadiness(Entry entry) {
        if (entry.available && (entry.queue == null || entry.queue.entries().getFirst().offset == entry.offset)) {
            ready.add(entry.offset);
        } else {
            ready.remove(entry.offset);
        }
    }

    /** Returns a live view of the offsets that may be delivered. The caller must not modify it. */
    NavigableSet<Long> ready() {
        return ready;
    }

    boolean isAvailable(long offset) {
        Entry entry = byOffset.get(offset);
        return entry != null && entry.available;
    }

    int size() {
        return byOffset.size();
    }

    /** Returns the keys that have waiting records, the longest queue first. */
    List<Backlog> backlogs() {
        return byKey.values().stream()
                .filter(queue -> queue.entries().size() > 1)
                .map(queue -> new Backlog(
                        queue.key(),
                        queue.entries().getFirst().offset,
                        queue.entries().size() - 1))
                .sorted(Comparator.comparingInt(Backlog::waiting).reversed().thenComparingLong(Backlog::offset))
                .toList();
    }

    long heapBytes() {
        return (long) byOffset.size() * RECORD_BYTES + keyBytes;
    }

    private static int heapBytes(RecordKey key) {
        return KEY_BYTES + key.bytes().capacity();
    }
}
