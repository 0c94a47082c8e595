package io.millrace.model.state;

import static io.millrace.model.state.Violation.require;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;

/**
 * Every record that was ever written to a partition. Cleanup runs in the background, so the model removes nothing, and
 * only knows which records a broker is allowed to have removed. Owned by the thread of its sequence.
 */
public final class PartitionModel {
    /** The state of a record's transaction. A record without one is committed. */
    public enum Status {
        COMMITTED,
        OPEN,
        ABORTED
    }

    /** A written record. */
    public record Entry(Message message, long timestampMs, Status status) {
        public long offset() {
            return message.offset();
        }
    }

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private long deletedBelow;
    private long deletableBelow;
    private long compactableBelow;
    private long highestStart;
    private long heldFrom = Long.MAX_VALUE;

    public void append(Message message, long timestampMs, Status status) {
        require(message.offset() >= end(), "no offset is reused", message + " follows " + (end() - 1));
        entries.put(message.offset(), new Entry(message, timestampMs, status));
    }

    public void complete(long offset, Status status) {
        entries.computeIfPresent(offset, (same, open) -> new Entry(open.message(), open.timestampMs(), status));
    }

    public Collection<Entry> entries() {
        return entries.values();
    }

    public Optional<Entry> at(long offset) {
        return Optional.ofNullable(entries.get(offset));
    }

    /** Returns the offset after the last record. Transaction markers can follow it. */
    public long end() {
        return entries.isEmpty() ? 0 : entries.lastKey() + 1;
    }

    /** Returns the first offset of an open transaction, or {@code Long.MAX_VALUE}. */
    public long firstOpen() {
        return firstOpen(entry -> true);
    }

    private long firstOpen(Predicate<Entry> counts) {
        return entries().stream()
                .filter(entry -> entry.status() == Status.OPEN && counts.test(entry))
                .mapToLong(Entry::offset)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the offset below which no reader may get a record. */
    public long deletedBelow() {
        return deletedBelow;
    }

    public void deleteBelow(long offset) {
        deletedBelow = Math.max(deletedBelow, offset);
        highestStart = Math.max(highestStart, offset);
    }

    public void allowDeletionBelow(long offset) {
        deletableBelow = Math.max(deletableBelow, offset);
    }

    /** Returns the offset from which a retention hold keeps expired records, or {@code Long.MAX_VALUE}. */
    long heldFrom() {
        return heldFrom;
    }

    void holdFrom(long offset) {
        heldFrom = offset;
    }

    /** Takes an offset that the holding group has committed. A lower one brings nothing back. */
    public void releaseBelow(long offset) {
        heldFrom = Math.max(heldFrom, offset);
    }

    void setCompacted(boolean compacted) {
        compactableBelow = compacted ? Long.MAX_VALUE : Math.min(compactableBelow, end());
    }

    void observeStart(long start, Predicate<Entry> expired) {
        for (Entry entry : start > highestStart ? required(READ_UNCOMMITTED) : List.<Entry>of()) {
            require(
                    entry.offset() >= start || entry.offset() < deletableBelow || expired.test(entry),
                    "only expired records that nothing holds are deleted",
                    "the log starts at " + start + ", after " + entry);
        }
        highestStart = Math.max(highestStart, start);
    }

    /** Returns whether a reader may get a record. An open transaction holds nothing back once its records are deleted. */
    boolean isVisible(Entry entry, IsolationLevel isolation, Predicate<Entry> expired) {
        long keptFrom = Math.max(highestStart, deletableBelow);
        return stableBelow(firstOpen(open -> open.offset() >= keptFrom && !expired.test(open)), isolation)
                .test(entry);
    }

    private static Predicate<Entry> stableBelow(long offset, IsolationLevel isolation) {
        return entry ->
                isolation == READ_UNCOMMITTED || (entry.status() == Status.COMMITTED && entry.offset() < offset);
    }

    /** Returns the records that a reader must get. */
    public List<Entry> required(IsolationLevel isolation) {
        long cleanable = Math.min(compactableBelow, firstOpen(open -> open.offset() >= highestStart));
        Map<String, Entry> latest = latestBelow(cleanable);
        return entries.tailMap(highestStart).values().stream()
                .filter(stableBelow(firstOpen(), isolation))
                .filter(entry -> entry.offset() >= cleanable
                        || (entry.equals(latest.get(entry.message().key()))
                                && entry.message().value() != null))
                .toList();
    }

    /** Returns the last committed record of each key. */
    public Map<String, Entry> latestBelow(long offset) {
        Map<String, Entry> latest = new HashMap<>();
        entries.headMap(offset).values().stream()
                .filter(entry -> entry.status() == Status.COMMITTED)
                .forEach(entry -> latest.put(entry.message().key(), entry));
        return latest;
    }
}
