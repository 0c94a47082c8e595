package io.millrace.log.segment;

import io.millrace.common.Invariants;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sparse index from timestamps to offsets in a segment. An entry is an 8-byte timestamp and a 4-byte relative
 * offset. Entry (t, o) means that no record up to offset o has a timestamp above t. Timestamps increase, and offsets
 * never decrease.
 *
 * <p>Modified by the partition's owner. Any thread may call {@link #lookup}, because entries are published as immutable
 * snapshots. The file has no checksum, so an entry is only a hint for where to start scanning. An index is either
 * <em>active</em> (appendable, never preallocated) or <em>sealed</em> (its file is checked by the first lookup).
 */
public final class TimeIndex {
    private static final IndexEntries.Layout LAYOUT = new IndexEntries.Layout(
            Long.BYTES,
            (previousMs, previousOffset, timestampMs, offset) ->
                    timestampMs > previousMs && offset >= Math.max(previousOffset, 0));

    /** No record up to {@code offset} has a timestamp above {@code timestampMs}. */
    public record Entry(long timestampMs, long offset) {}

    private final IndexEntries entries;
    private final long baseOffset;
    private final int maxCount;

    private TimeIndex(IndexEntries entries, long baseOffset, int maxBytes) {
        this.entries = entries;
        this.baseOffset = baseOffset;
        this.maxCount = Math.max(maxBytes / LAYOUT.entryBytes(), 2);
    }

    /** Creates an empty active index. The first {@link #flush} creates the file. */
    static TimeIndex create(Path file, long baseOffset, int maxBytes) {
        return new TimeIndex(IndexEntries.create(file, LAYOUT), baseOffset, maxBytes);
    }

    /** Opens a sealed index over an existing file, without reading it. */
    static TimeIndex open(Path file, long baseOffset, int maxBytes) {
        return new TimeIndex(IndexEntries.open(file, LAYOUT), baseOffset, maxBytes);
    }

    private Entry entry(IndexEntries.@Nullable Entry found) {
        return found == null
                ? new Entry(RecordBatch.NO_TIMESTAMP, baseOffset)
                : new Entry(found.key(), baseOffset + found.value());
    }

    /** Reads the file and returns why it must be rebuilt (missing, truncated, out of order), if it must. */
    Optional<String> corruption() throws IOException {
        return entries.corruption();
    }

    /** Sealed only: see {@link IndexEntries#trimPreallocated}. */
    void trimPreallocated(int maxBytes) throws IOException {
        entries.trimPreallocated(maxBytes);
    }

    /** Makes a sealed index active again, without the zeros that Kafka preallocates. */
    void activate() throws IOException {
        entries.activate();
    }

    /** Removes all entries for a rebuild and makes the index active. */
    void clear() throws IOException {
        entries.clear();
    }

    /** Active only: adds the entry if its timestamp is above the last one. */
    void maybeAppend(long timestampMs, long offset) throws IOException {
        if (timestampMs <= entries.lastKey(RecordBatch.NO_TIMESTAMP)) {
            return;
        }
        long relativeOffset = offset - baseOffset;
        Invariants.check(
                offset >= lastEntry().offset() && relativeOffset <= Integer.MAX_VALUE,
                "offset %d is below the last entry, or out of range for a segment with base offset %d",
                offset,
                baseOffset);
        entries.append(timestampMs, (int) relativeOffset);
    }

    /** One slot is always reserved for the entry that a roll writes. */
    boolean isFull() throws IOException {
        return entries.count() >= maxCount - 1;
    }

    int entryCount() throws IOException {
        return entries.count();
    }

    /** The last entry, or (-1, base offset). */
    Entry lastEntry() throws IOException {
        return entry(entries.last());
    }

    /** The last entry at or below {@code timestampMs}, or (-1, base offset). Any thread. */
    Entry lookup(long timestampMs) throws IOException {
        return entry(entries.search(IndexEntries.Field.KEY, timestampMs).last());
    }

    /** Active only: drops the entries at and after {@code offsetExclusive}. */
    void truncateTo(long offsetExclusive) throws IOException {
        entries.truncateAbove(IndexEntries.Field.VALUE, offsetExclusive - 1 - baseOffset);
    }

    /** Writes new entries to the file, creating it if necessary. Does not fsync. */
    void flush() throws IOException {
        entries.flush();
    }

    /** Flushes and releases the memory. */
    void seal() throws IOException {
        entries.seal();
    }

    Path file() {
        return entries.file();
    }

    /** Renames the file, which need not exist. Concurrent lookups keep working. */
    void renameTo(Path target) throws IOException {
        entries.renameTo(target);
    }

    void deleteIfExists() throws IOException {
        entries.deleteIfExists();
    }
}
