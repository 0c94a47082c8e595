package io.millrace.log.segment;

import io.millrace.log.file.FileOpener;
import io.millrace.log.file.FsyncFailureGuard;
import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offset, time and transaction indexes of one segment. The indexes of a sealed segment are loaded lazily: the first
 * lookup checks them, and rebuilds them from the records if they are missing or corrupt.
 *
 * <p>Modified by the partition's owner; any thread may perform lookups. While one thread checks the indexes, the others
 * bypass them and use position 0, which only makes their scan longer. The largest timestamp has no such fallback, so
 * its readers wait for the check.
 */
public final class SegmentIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentIndexes.class);

    private final long baseOffset;
    private final int maxBytes;
    private final int indexIntervalBytes;

    private final TransactionIndex transactions;
    private final FsyncFailureGuard fsyncGuard = new FsyncFailureGuard();
    private volatile OffsetIndex offsets;
    private volatile TimeIndex times;

    /** Held during a check, which may rewrite the files on a reader's thread. */
    private final ReentrantLock checkLock = new ReentrantLock();

    private volatile boolean checked;

    /** Whether the file names may belong to another segment. Guarded by {@link #checkLock}. */
    private boolean detached;

    private SegmentIndexes(
            Path directory, long baseOffset, String suffix, int maxBytes, int indexIntervalBytes, boolean fresh) {
        Path offsetFile = LogFiles.of(directory, baseOffset, LogFiles.OFFSET_INDEX + suffix);
        Path timeFile = LogFiles.of(directory, baseOffset, LogFiles.TIME_INDEX + suffix);
        this.baseOffset = baseOffset;
        this.maxBytes = maxBytes;
        this.indexIntervalBytes = indexIntervalBytes;
        this.checked = fresh;
        this.offsets = fresh
                ? OffsetIndex.create(offsetFile, baseOffset, maxBytes)
                : OffsetIndex.open(offsetFile, baseOffset, maxBytes);
        this.times = fresh
                ? TimeIndex.create(timeFile, baseOffset, maxBytes)
                : TimeIndex.open(timeFile, baseOffset, maxBytes);
        this.transactions = TransactionIndex.open(
                LogFiles.of(directory, baseOffset, LogFiles.TRANSACTION_INDEX + suffix), baseOffset);
    }

    /** Creates empty active indexes. */
    public static SegmentIndexes create(Path directory, long baseOffset, int maxBytes, int indexIntervalBytes) {
        return new SegmentIndexes(directory, baseOffset, "", maxBytes, indexIntervalBytes, true);
    }

    /** Creates empty active indexes with the file names of an unfinished compaction. */
    public static SegmentIndexes createCleaned(Path directory, long baseOffset, int maxBytes, int indexIntervalBytes) {
        return new SegmentIndexes(directory, baseOffset, LogFiles.CLEANED, maxBytes, indexIntervalBytes, true);
    }

    /** Opens sealed indexes, whose files may be missing or corrupt. */
    public static SegmentIndexes open(Path directory, long baseOffset, int maxBytes, int indexIntervalBytes) {
        return new SegmentIndexes(directory, baseOffset, "", maxBytes, indexIntervalBytes, false);
    }

    public TransactionIndex transactions() {
        return transactions;
    }

    // --- Lookups: any thread ---

    /** Returns an offset above all batches before {@code position}, or empty if the index has none. */
    public OptionalLong offsetAtOrAfter(int position, SegmentFile records) throws IOException {
        return isValid(records) ? offsets.offsetAtOrAfter(position) : OptionalLong.empty();
    }

    /** Returns the position from which to scan for the batch that contains {@code offset}. */
    public int positionOf(long offset, SegmentFile records) throws IOException {
        return isValid(records) ? offsets.lookup(offset) : 0;
    }

    /** Returns a lower bound on the offset of the first record with a timestamp at or after {@code timestampMs}. */
    public long offsetBefore(long timestampMs, SegmentFile records) throws IOException {
        return isValid(records) ? times.lookup(timestampMs).offset() : baseOffset;
    }

    /** Returns the largest timestamp in the time index, or -1. Empty if the indexes are detached. */
    OptionalLong lastTimestampMs(SegmentFile records) throws IOException {
        checkLock.lock();
        try {
            return !detached && isValid(records)
                    ? OptionalLong.of(times.lastEntry().timestampMs())
                    : OptionalLong.empty();
        } finally {
            checkLock.unlock();
        }
    }

    /**
     * Returns false if a sealed segment's indexes were written for other records: they do not lead to a batch with the largest timestamp.
     * Reads a few batch headers. The indexes have no checksum, so either side may be the wrong one.
     */
    public boolean match(SegmentFile records) throws IOException {
        checkLock.lock();
        try {
            if (detached || !isValid(records) || times.entryCount() == 0) {
                return true;
            }
            TimeIndex.Entry largest = times.lastEntry();
            ByteBuffer window = ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW_BYTES);
            BatchCursor cursor =
                    new BatchCursor(records, offsets.lookup(largest.offset()), records.sizeBytes(), window);
            while (cursor.next()) {
                if (cursor.batch().lastOffset() >= largest.offset()) {
                    return cursor.batch().maxTimestampMs() == largest.timestampMs();
                }
            }
            return false;
        } finally {
            checkLock.unlock();
        }
    }

    private boolean isValid(SegmentFile records) throws IOException {
        if (checked || !checkLock.tryLock()) {
            return checked;
        }
        try {
            if (!checked && !detached) {
                Optional<String> corruption = corruption();
                if (corruption.isPresent()) {
                    LOG.warn("Rebuilding the indexes of {}: an index {}", records.path(), corruption.get());
                    rebuild(records);
                }
                checked = true;
            }
            return checked;
        } finally {
            checkLock.unlock();
        }
    }

    private Optional<String> corruption() throws IOException {
        Optional<String> offsetDamage = offsets.corruption();
        return offsetDamage.isPresent() ? offsetDamage : times.corruption();
    }

    /** Builds new index files next to those in use. Reads only batch headers. */
    private void rebuild(SegmentFile records) throws IOException {
        SegmentIndexes fresh =
                create(Objects.requireNonNull(records.path().getParent()), baseOffset, maxBytes, indexIntervalBytes);
        LogSegment scratch = new LogSegment(baseOffset, records, fresh, indexIntervalBytes, 0);
        scratch.activate();
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES);
        BatchCursor cursor = new BatchCursor(records, 0, records.sizeBytes(), window);
        while (cursor.next()) {
            scratch.indexBatch(cursor.batch(), cursor.position());
        }
        scratch.failIfCorrupt(cursor);
        scratch.sealRebuilt();
        offsets = fresh.offsets;
        times = fresh.times;
    }

    // --- Changes: owner only ---

    void append(long lastOffset, int position, long maxTimestampMs, long offsetOfMaxTimestamp) throws IOException {
        offsets.append(lastOffset, position);
        times.maybeAppend(maxTimestampMs, offsetOfMaxTimestamp);
        if (offsets.isFlushDue()) {
            try {
                persist();
            } catch (IOException stillOnHeap) {
                // segment.index.bytes bounds the buffered entries, and the log's next flush reports a persistent
                // failure.
                LOG.debug("Failed to write {}, will retry", offsets.file(), stillOnHeap);
            }
        }
    }

    boolean isFull() throws IOException {
        return offsets.isFull() || times.isFull();
    }

    /** Trims preallocated zeros from the index files of a sealed segment. Must be called before there are readers. */
    public void trimPreallocated() throws IOException {
        offsets.trimPreallocated(maxBytes);
        times.trimPreallocated(maxBytes);
    }

    /** Makes the indexes of a sealed segment appendable again, keeping their entries. Corrupt ones are cleared. */
    public void activate() throws IOException {
        checkLock.lock();
        try {
            if (checked || corruption().isEmpty()) {
                offsets.activate();
                times.activate();
            } else {
                clear();
            }
            checked = true;
        } finally {
            checkLock.unlock();
        }
    }

    /** Gives up the file names. A later rebuild would overwrite the indexes of the segment that takes them. */
    void detach() {
        checkLock.lock();
        try {
            detached = true;
        } finally {
            checkLock.unlock();
        }
    }

    /** Clears the offset and time indexes for a rebuild and makes them active. */
    public void clear() throws IOException {
        times.clear(); // First: after a crash, its absence causes both to be rebuilt.
        offsets.clear();
        checked = true;
    }

    public long lastIndexedOffset() throws IOException {
        return offsets.lastOffset();
    }

    public void truncateTo(long offsetExclusive) throws IOException {
        offsets.truncateTo(offsetExclusive);
        times.truncateTo(offsetExclusive);
    }

    public TimeIndex.Entry lastTime() throws IOException {
        return times.lastEntry();
    }

    /** Creates the offset index file of an active segment ahead of its entries, so that startup can notice a missing log file. */
    public void createOffsetFile() {
        try {
            Files.write(offsets.file(), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            LOG.warn("Cannot create {} until the index is next written: {}", offsets.file(), failed.toString());
        }
    }

    /** Must precede the removal of the log file, which would otherwise count as lost after a crash. The index can be rebuilt. */
    void renameOffsetFileForDeletion(Path directory) throws IOException {
        offsets.renameTo(LogFiles.of(directory, baseOffset, LogFiles.OFFSET_INDEX + LogFiles.DELETED));
    }

    /** As {@link #renameOffsetFileForDeletion}, for an immediate deletion. */
    void deleteOffsetFile() throws IOException {
        offsets.deleteIfExists();
    }

    /** Writes new entries to the files, without an fsync. */
    void persist() throws IOException {
        times.flush(); // First: recovery assumes that the time index covers what the offset index covers.
        offsets.flush();
    }

    void seal(long maxTimestampMs, long offsetOfMaxTimestamp) throws IOException {
        times.maybeAppend(maxTimestampMs, offsetOfMaxTimestamp);
        persist(); // If this fails, both indexes stay active.
        offsets.seal();
        times.seal();
    }

    void sealOrKeepOnHeap(long maxTimestampMs, long offsetOfMaxTimestamp) throws IOException {
        try {
            seal(maxTimestampMs, offsetOfMaxTimestamp);
        } catch (IOException failed) {
            LOG.warn("Cannot write {}, keeping its entries in memory: {}", offsets.file(), failed.toString());
            Files.deleteIfExists(times.file()); // A partial file could pass for a complete one.
        }
    }

    /** Fsyncs the index files. Any thread. */
    public void fsync(FileOpener opener) throws IOException {
        for (Path file : List.of(offsets.file(), times.file())) {
            if (Files.exists(file)) {
                fsyncGuard.fsync(opener, file);
            }
        }
    }

    /** Rebuilds the indexes of a sealed segment after a failed fsync. */
    public void restore(SegmentFile records) {
        fsyncGuard.restore(() -> rebuild(records));
    }

    void rename(Path directory, String suffix) throws IOException {
        offsets.renameTo(LogFiles.of(directory, baseOffset, LogFiles.OFFSET_INDEX + suffix));
        times.renameTo(LogFiles.of(directory, baseOffset, LogFiles.TIME_INDEX + suffix));
        transactions.renameTo(LogFiles.of(directory, baseOffset, LogFiles.TRANSACTION_INDEX + suffix));
    }

    public List<Path> paths() {
        return List.of(offsets.file(), times.file(), transactions.file());
    }

    public void deleteIfExists() throws IOException {
        offsets.deleteIfExists();
        times.deleteIfExists();
        transactions.deleteIfExists();
    }
}
