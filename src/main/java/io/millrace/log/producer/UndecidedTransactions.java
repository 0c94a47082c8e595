package io.millrace.log.producer;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The transactions that hold back the last stable offset: those that are open, and those whose marker is in the log but
 * not yet committed.
 *
 * <p>Owned by the partition's context. Each is identified by its first offset, which is unique. A completed transaction
 * counts until the high watermark passes its marker. A leader elected without the marker would see the transaction as
 * open again, and the last stable offset must not move backward.
 */
final class UndecidedTransactions {
    /** Producer of each open transaction, by its first offset. */
    private final TreeMap<Long, Long> open = new TreeMap<>();

    /** Offset of the marker of each transaction that has ended, by its first offset. */
    private final TreeMap<Long, Long> ended = new TreeMap<>();

    void begin(long firstOffset, long producerId) {
        open.put(firstOffset, producerId);
    }

    void end(CompletedTransaction completed) {
        open.remove(completed.firstOffset());
        ended.put(completed.firstOffset(), completed.lastOffset());
    }

    /**
     * Removes the completed transactions whose markers are below {@code highWatermark}.
     *
     * @return whether any were removed
     */
    boolean onHighWatermark(long highWatermark) {
        return !ended.isEmpty() && ended.values().removeIf(markerOffset -> markerOffset < highWatermark);
    }

    /** Returns the first offset of the oldest transaction that is open or whose marker is not yet committed. */
    OptionalLong firstOffset() {
        if (open.isEmpty() && ended.isEmpty()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.min(firstOf(open), firstOf(ended)));
    }

    private static long firstOf(NavigableMap<Long, Long> transactions) {
        Map.Entry<Long, Long> first = transactions.firstEntry();
        return first == null ? Long.MAX_VALUE : first.getKey();
    }

    /** Producers of the open transactions that began before an offset. */
    List<Long> openBefore(long offset) {
        return List.copyOf(open.headMap(offset).values());
    }

    /** Stops tracking an open transaction. */
    void remove(long firstOffset) {
        open.remove(firstOffset);
    }

    /** Returns the last stable offset immediately after a marker at {@code markerOffset}. */
    long lastStableOffsetAfter(long markerOffset) {
        return open.isEmpty() ? markerOffset + 1 : open.firstKey();
    }

    int openCount() {
        return open.size();
    }

    void addAll(UndecidedTransactions other) {
        open.putAll(other.open);
        ended.putAll(other.ended);
    }

    void clear() {
        open.clear();
        ended.clear();
    }
}
