package io.millrace.storage.segment;

import io.millrace.common.Invariants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sparse index of a segment: offset to the file position of a batch. Entry: relative offset 4, position 4; both rise.
 *
 * <p>Changed by the partition's owner; {@link #lookup} is for any thread, because entries are published as immutable
 * snapshots. The file has no checksum: a looked-up position is where to start scanning, and the scanner checks what it finds.
 * An index is <em>active</em> (appendable, never preallocated) or <em>sealed</em> (its file is checked by the first lookup).
 */
final class OffsetIndex {
    private static final IndexEntries.Layout LAYOUT = new IndexEntries.Layout(
            Integer.BYTES,
            (previousOffset, previousPosition, offset, position) ->
                    offset > previousOffset && position > previousPosition);

    private final IndexEntries entries;
    private final long baseOffset;
    private final int maxCount;

    private OffsetIndex(IndexEntries entries, long baseOffset, int maxBytes) {
        this.entries = entries;
        this.baseOffset = baseOffset;
        this.maxCount = Math.max(maxBytes / LAYOUT.entryBytes(), 1);
    }

    /** An empty active index; the file is made by the first {@link #flush}. */
    static OffsetIndex create(Path file, long baseOffset, int maxBytes) {
        return new OffsetIndex(IndexEntries.create(file, LAYOUT), baseOffset, maxBytes);
    }

    /** A sealed index over an existing file, of which nothing is read yet. */
    static OffsetIndex open(Path file, long baseOffset, int maxBytes) {
        return new OffsetIndex(IndexEntries.open(file, LAYOUT), baseOffset, maxBytes);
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

    /** Active only: {@code offset} is above {@link #lastOffset} and the index is not full. */
    void append(long offset, int position) throws IOException {
        long relativeOffset = offset - baseOffset;
        Invariants.check(
                relativeOffset >= 0 && relativeOffset <= Integer.MAX_VALUE,
                "offset %d does not fit a segment that begins at %d",
                offset,
                baseOffset);
        Invariants.check(
                relativeOffset > entries.lastKey(-1),
                "offset %d is not above the last entry of the segment at %d",
                offset,
                baseOffset);
        entries.append(relativeOffset, position);
    }

    /** Whether the entries on the heap are due to be written. If that fails, it is due again after as many more. */
    boolean isFlushDue() {
        int unflushed = entries.unflushedCount();
        return unflushed > 0 && unflushed % IndexEntries.FLUSH_COUNT == 0;
    }

    boolean isFull() throws IOException {
        return entries.count() >= maxCount;
    }

    int entryCount() throws IOException {
        return entries.count();
    }

    /** Offset of the last entry, or the base offset. */
    long lastOffset() throws IOException {
        return baseOffset + entries.lastKey(0);
    }

    /** Position of the last entry at or below {@code offset}, or 0. Any thread. */
    int lookup(long offset) throws IOException {
        IndexEntries.Entry floor =
                entries.search(IndexEntries.Field.KEY, offset - baseOffset).last();
        return floor == null ? 0 : floor.value();
    }

    /** Offset of the first entry that points at or behind {@code position}; empty where there is none. Any thread. */
    OptionalLong offsetAtOrBehind(int position) throws IOException {
        IndexEntries.Entry ceiling =
                entries.search(IndexEntries.Field.VALUE, position - 1L).next();
        return ceiling == null ? OptionalLong.empty() : OptionalLong.of(baseOffset + ceiling.key());
    }

    /** Active only: drops entries at and behind {@code offsetExclusive}. */
    void truncateTo(long offsetExclusive) throws IOException {
        entries.truncateAbove(IndexEntries.Field.KEY, offsetExclusive - 1 - baseOffset);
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
