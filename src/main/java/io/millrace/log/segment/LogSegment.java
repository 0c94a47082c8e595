package io.millrace.log.segment;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * A log file with its indexes. The last segment of a log is <em>active</em> and receives appends. Once sealed, a
 * segment can only be deleted, truncated or replaced as a whole.
 *
 * <p>Owned by the partition's context. Any thread may look up published data below a bound obtained from the owner. A
 * sealed segment opens no file until it is read.
 */
public final class LogSegment {
    private static final ThreadLocal<ByteBuffer> LOOKUP_WINDOW =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BatchCursor.LOOKUP_WINDOW_BYTES));
    private static final AtomicLongFieldUpdater<LogSegment> MAX_TIMESTAMP =
            AtomicLongFieldUpdater.newUpdater(LogSegment.class, "maxTimestampMs");
    private static final long UNKNOWN_TIMESTAMP = Long.MIN_VALUE;
    private static final long NEVER = Long.MIN_VALUE;

    /** How long verified bytes are served without being verified again. Data on disk can become corrupt at any time. */
    private static final long VERIFICATION_TTL_MS = 3_600_000;

    private final long baseOffset;
    private final SegmentFile records;
    private final SegmentIndexes indexes;
    /** Replaced by the owner when the verification expires. */
    private volatile VerifiedRange verified;

    private final int indexIntervalBytes;
    private final long createdMs;
    /** Only while active. */
    private volatile @Nullable RecentBatches recent;
    /** The largest batch timestamp, or {@link #UNKNOWN_TIMESTAMP} until the sealed time index has been read. */
    private volatile long maxTimestampMs = UNKNOWN_TIMESTAMP;

    /** Whether the log file's directory entry is durable. Set by a flush. */
    private volatile boolean dirEntryDurable;

    private volatile boolean closed;
    private volatile boolean compactionOutput;

    /**
     * When the current {@link #verified} period of a sealed segment started, or {@link #NEVER} while active. Owner only.
     */
    private long verifiedSinceMs = NEVER;

    /** The largest timestamp of the batches registered since {@link #activate}. Owner only. */
    private long indexedMaxTimestampMs = RecordBatch.NO_TIMESTAMP;

    /** Whether the existing batches are being registered again. Owner only. */
    private boolean rescanning;

    private long offsetOfMaxTimestamp = -1;
    /** Timestamp of the first batch, or -1 when empty or without timestamps. */
    private long firstTimestampMs = RecordBatch.NO_TIMESTAMP;
    /** Bytes appended since the last index entry. */
    private int bytesSinceIndexEntry;

    public LogSegment(
            long baseOffset, SegmentFile records, SegmentIndexes indexes, int indexIntervalBytes, long createdMs) {
        this.baseOffset = baseOffset;
        this.records = records;
        this.indexes = indexes;
        this.verified = new VerifiedRange(records.sizeBytes());
        this.indexIntervalBytes = indexIntervalBytes;
        this.createdMs = createdMs;
    }

    public long baseOffset() {
        return baseOffset;
    }

    public SegmentFile records() {
        return records;
    }

    public SegmentIndexes indexes() {
        return indexes;
    }

    /** Returns the bytes that need no verification before they are served. Any thread. */
    public VerifiedRange verified() {
        return verified;
    }

    /**
     * Expires old verifications, so that the bytes are verified again when read. Called periodically by the owner on
     * sealed segments.
     */
    public void expireVerification(long nowMs) {
        if (verifiedSinceMs == NEVER || nowMs < verifiedSinceMs) {
            verifiedSinceMs = nowMs;
        } else if (nowMs - verifiedSinceMs >= VERIFICATION_TTL_MS) {
            verifiedSinceMs = nowMs;
            verified = new VerifiedRange(records.sizeBytes());
        }
    }

    /** Returns the time from which the age of an active segment without timestamps is measured. Owner only. */
    long createdMs() {
        return createdMs;
    }

    /** Owner only, while active. */
    long firstTimestampMs() {
        return firstTimestampMs;
    }

    /** Any thread. */
    public boolean isDirEntryDurable() {
        return dirEntryDurable;
    }

    public void markDirEntryDurable() {
        dirEntryDurable = true;
    }

    /** Returns whether the segment has replaced others, so that positions from before then do not apply to it. Any thread. */
    public boolean isCompactionOutput() {
        return compactionOutput;
    }

    public void markCompactionOutput() {
        compactionOutput = true;
    }

    /** Owner only, while active. */
    boolean indexesAreFull() throws IOException {
        return indexes.isFull();
    }

    /** Makes this the active segment. Existing content is registered through {@link #resume} and {@link #indexBatch}. */
    public void activate() {
        verifiedSinceMs = NEVER;
        recent = records.sizeBytes() == 0 ? RecentBatches.EMPTY_SEGMENT : RecentBatches.NONE_CACHED;
        setMaxTimestamp(RecordBatch.NO_TIMESTAMP, baseOffset);
        firstTimestampMs = RecordBatch.NO_TIMESTAMP;
        bytesSinceIndexEntry = 0;
    }

    /** Restores the timestamp state of existing batches, as read from the indexes. */
    public void resume(long firstTimestampMs, long maxTimestampMs, long offsetOfMaxTimestamp) {
        this.firstTimestampMs = firstTimestampMs;
        setMaxTimestamp(maxTimestampMs, offsetOfMaxTimestamp);
    }

    /** Keeps the largest timestamp that readers see until {@link #endRescan}. A lower one would make a lookup skip the segment. */
    public void beginRescan() {
        rescanning = true;
    }

    public void endRescan() {
        rescanning = false;
        maxTimestampMs = indexedMaxTimestampMs;
    }

    private void setMaxTimestamp(long timestampMs, long offset) {
        indexedMaxTimestampMs = timestampMs;
        offsetOfMaxTimestamp = offset;
        if (!rescanning) {
            maxTimestampMs = timestampMs;
        }
    }

    /**
     * Registers the batch at {@code position} in the timestamps, indexes and recent batch cache. Owner only, while
     * active.
     */
    public void indexBatch(RecordBatch batch, int position) throws IOException {
        long lastOffset = batch.lastOffset();
        long batchMaxTimestampMs = batch.maxTimestampMs();
        if (position == 0) {
            firstTimestampMs = batchMaxTimestampMs;
        }
        if (batchMaxTimestampMs > indexedMaxTimestampMs) {
            setMaxTimestamp(batchMaxTimestampMs, lastOffset);
        }
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            indexes.append(lastOffset, position, indexedMaxTimestampMs, offsetOfMaxTimestamp);
            bytesSinceIndexEntry = 0;
        }
        int sizeBytes = batch.sizeBytes();
        bytesSinceIndexEntry += sizeBytes;
        RecentBatches places = recent;
        if (places != null) {
            if (places.isPlaceholder()) {
                places = places.newCache();
                recent = places;
            }
            places.add(lastOffset, position, sizeBytes);
        }
    }

    /** Releases the cache of recent batches until the next append. Owner only. */
    public void releaseRecentBatches() {
        RecentBatches places = recent;
        if (places != null && !places.isPlaceholder()) {
            recent = RecentBatches.NONE_CACHED;
        }
    }

    /** Writes the buffered index entries and seals the segment. On failure the segment stays active. */
    public void seal() throws IOException {
        indexes.seal(maxTimestampMs, offsetOfMaxTimestamp);
        recent = null;
    }

    /** As {@link #seal} after the indexes were rebuilt. On a full disk they stay on the heap, and the next process rebuilds them. */
    public void sealRebuilt() throws IOException {
        indexes.sealOrKeepOnHeap(maxTimestampMs, offsetOfMaxTimestamp);
        recent = null;
    }

    /** Writes the buffered index entries for use by the next startup. The segment stays active. */
    public void persistIndexes() throws IOException {
        indexes.persist();
    }

    /**
     * Returns the location (packed as in {@link RecentBatches}) of the first batch before {@code limit} that ends at or
     * after {@code offset}, or {@link RecentBatches#UNKNOWN}. Any thread that holds a reference.
     */
    public long find(long offset, int limit) throws IOException {
        RecentBatches places = recent;
        if (places != null) {
            long place = places.find(offset);
            if (place != RecentBatches.UNKNOWN) {
                return RecentBatches.position(place) < limit ? place : RecentBatches.UNKNOWN;
            }
        }
        BatchCursor cursor = cursor(indexes.positionOf(offset, records), limit);
        while (cursor.next()) {
            if (cursor.batch().lastOffset() >= offset) {
                return RecentBatches.location(cursor.position(), cursor.sizeBytes());
            }
        }
        failIfCorrupt(cursor);
        return RecentBatches.UNKNOWN;
    }

    /** Returns a cursor over a thread-local window. A thread may use only one at a time and must not retain it. */
    public BatchCursor cursor(int position, int limit) {
        return new BatchCursor(records, position, limit, LOOKUP_WINDOW.get());
    }

    public void failIfCorrupt(BatchCursor cursor) throws IOException {
        String damage = cursor.corruption();
        if (damage != null) {
            throw new CorruptBatchException(
                    "No valid record batch at byte " + cursor.position() + " of " + records.path() + ": " + damage
                            + ". The file was modified or corrupted on disk. Restore the replica or delete the partition.");
        }
    }

    /**
     * Returns the largest timestamp in the segment or, as in Kafka, the file's modification time if no batch has one.
     * Any thread.
     */
    public long largestTimestampMs() throws IOException {
        long largest = recordedMaxTimestampMs();
        return largest >= 0 ? largest : lastModifiedMs();
    }

    /** Returns the time of the last append, for which the file must first have it. Any thread. */
    long lastModifiedMs() throws IOException {
        records.writeTail();
        return Files.getLastModifiedTime(records.path()).toMillis();
    }

    /** Largest timestamp of the records; -1 where there is none. Any thread. */
    public long recordedMaxTimestampMs() throws IOException {
        if (maxTimestampMs == UNKNOWN_TIMESTAMP) {
            OptionalLong indexed = indexes.lastTimestampMs(records);
            // A truncation may have activated the segment in the meantime, and the owner's value is newer.
            MAX_TIMESTAMP.compareAndSet(
                    this, UNKNOWN_TIMESTAMP, indexed.isPresent() ? indexed.getAsLong() : scanMaxTimestampMs());
        }
        return maxTimestampMs;
    }

    /** Serves the remaining readers of a segment that is being deleted. */
    private long scanMaxTimestampMs() throws IOException {
        long max = RecordBatch.NO_TIMESTAMP;
        if (records.retain()) {
            try {
                BatchCursor cursor = new BatchCursor(
                        records, 0, records.sizeBytes(), ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW_BYTES));
                while (cursor.next()) {
                    max = Math.max(max, cursor.batch().maxTimestampMs());
                }
                failIfCorrupt(cursor);
            } finally {
                records.release();
            }
        }
        return max;
    }

    /** Renames the files. Readers that hold a reference can continue. Owner only. */
    public void rename(Path directory, String suffix) throws IOException {
        records.renameTo(LogFiles.of(directory, baseOffset, LogFiles.RECORDS + suffix));
        indexes.rename(directory, suffix);
    }

    /** Renames the files for deletion, ignoring any that are missing. Owner only. */
    public void renameForDeletion(Path directory, DestructionReason reason) throws IOException {
        RecordDestruction.mark(records.path(), reason, () -> {
            indexes.detach();
            indexes.renameOffsetFileForDeletion(directory);
            records.renameForDeletion(LogFiles.of(directory, baseOffset, LogFiles.RECORDS + LogFiles.DELETED));
            indexes.rename(directory, LogFiles.DELETED);
        });
    }

    /** Closes the segment and moves its records to another directory. The indexes are deleted. Owner only. */
    public void moveRecordsTo(Path directory) throws IOException {
        close();
        indexes.deleteOffsetFile();
        FileReplacement.move(records.path(), LogFiles.of(directory, baseOffset, LogFiles.RECORDS));
        indexes.deleteIfExists();
    }

    /** Every file that may exist. */
    public List<Path> paths() {
        List<Path> paths = new ArrayList<>(indexes.paths());
        paths.add(records.path());
        return paths;
    }

    /** Deletes the files immediately. Readers that hold a reference can continue. Owner only. */
    public void delete(DestructionReason reason) throws IOException {
        close();
        deleteFiles(reason);
    }

    /** Deletes the files without releasing the owner's reference. Owner only. */
    public void deleteFiles(DestructionReason reason) throws IOException {
        detach(); // The name may be reused soon.
        records.detach();
        indexes.deleteOffsetFile();
        RecordDestruction.delete(records.path(), reason);
        indexes.deleteIfExists();
    }

    /** Releases the owner's reference. The channel closes when the last reader finishes. */
    public void close() throws IOException {
        detach();
        records.detachAndRelease();
    }

    private void detach() {
        indexes.detach();
        closed = true;
    }

    /** Returns whether the owner has closed or deleted the segment, so that its files may be gone. Any thread. */
    public boolean isClosed() {
        return closed;
    }
}
