package io.millrace.storage.segment;

import io.millrace.common.Invariants;
import io.millrace.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sparse index of a segment: timestamp to offset. Entry: timestamp 8, relative offset 4. An entry (t, o) says that no
 * record up to offset o has a timestamp above t; timestamps rise, offsets do not fall.
 *
 * <p>Changed by the partition's owner; {@link #lookup} is for any thread, because entries are published as immutable
 * snapshots. The file has no checksum: a looked-up entry is a hint where to start scanning.
 * An index is <em>active</em> (appendable, never preallocated) or <em>sealed</em> (its file is checked by the first lookup).
 */
public final class TimeIndex {
    private static final IndexEntries.Layout LAYOUT = new IndexEntries.Layout(
            Long.BYTES,
            (previousMs, previousOffset, timestampMs, offset) ->
                    timestampMs > previousMs && offset >= Math.max(previousOffset, 0));

    /** No record up to {@code offset} is younger than {@code timestampMs}. */
    public record Entry(long timestampMs, long offset) {}

    private final IndexEntries entries;
    private final long baseOffset;
    private final int maxCount;

    private TimeIndex(IndexEntries entries, long baseOffset, int maxBytes) {
        this.entries = entries;
        this.baseOffset = baseOffset;
        this.maxCount = Math.max(maxBytes / LAYOUT.entryBytes(), 2);
    }

    /** An empty active index; the file is made by the first {@link #flush}. */
    static TimeIndex create(Path file, long baseOffset, int maxBytes) {
        return new TimeIndex(IndexEntries.create(file, LAYOUT), baseOffset, maxBytes);
    }

    /** A sealed index over an existing file, of which nothing is read yet. */
    static TimeIndex open(Path file, long baseOffset, int maxBytes) {
        return new TimeIndex(IndexEntries.open(file, LAYOUT), baseOffset, maxBytes);
    }

    private Entry entry(IndexEntries.@Nullable Entry found) {
        return found == null
                ? new Entry(RecordBatch.NO_TIMESTAMP, baseOffset)
                : new Entry(found.key(), baseOffset + found.value());
    }

    /** Reads the file and says why it cannot be trusted (missing, cut, not rising); then the caller rebuilds it. */
    Optional<String> damage() throws IOException {
        return entries.damage();
    }

    /** Sealed only: see {@link IndexEntries#dropZeros}. */
    void dropZeros(int maxBytes) throws IOException {
        entries.dropZeros(maxBytes);
    }

    /** Makes a sealed index active again, without the zeros that Kafka preallocates. */
    void activate() throws IOException {
        entries.activate();
    }

    /** Forgets all entries, to be rebuilt; active afterwards. */
    void clear() throws IOException {
        entries.clear();
    }

    /** Active only: adds the entry unless its timestamp is not above the last one (then nothing new is known). */
    void maybeAppend(long timestampMs, long offset) throws IOException {
        if (timestampMs <= entries.lastKey(RecordBatch.NO_TIMESTAMP)) {
            return;
        }
        long relativeOffset = offset - baseOffset;
        Invariants.check(
                offset >= lastEntry().offset() && relativeOffset <= Integer.MAX_VALUE,
                "offset %d is below the last entry, or does not fit a segment that begins at %d",
                offset,
                baseOffset);
        entries.append(timestampMs, (int) relativeOffset);
    }

    /** One entry is always left for the one that a roll writes. */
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

    /** Active only: drops entries at and behind {@code offsetExclusive}. */
    void truncateTo(long offsetExclusive) throws IOException {
        entries.truncateAbove(IndexEntries.Field.VALUE, offsetExclusive - 1 - baseOffset);
    }

    /** Writes new entries to the file, which exists afterwards; does not wait for the disk. */
    void flush() throws IOException {
        entries.flush();
    }

    /** Flushes and lets the memory go. */
    void seal() throws IOException {
        entries.seal();
    }

    Path file() {
        return entries.file();
    }

    /** Renames the file, which need not exist; lookups go on. */
    void renameTo(Path target) throws IOException {
        entries.renameTo(target);
    }

    void deleteIfExists() throws IOException {
        entries.deleteIfExists();
    }
}
