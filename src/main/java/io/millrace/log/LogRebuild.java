package io.millrace.log;

import io.millrace.common.AbortedTransaction;
import io.millrace.log.producer.CompletedTransaction;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.TimeIndex;
import io.millrace.log.segment.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a log's in-memory state (the active segment's index entries, timestamps, producer state) from its records.
 * Used when the records are known to be valid: after a clean shutdown, recovery or truncation.
 *
 * <p>Confined to the loading worker or the partition's owner.
 */
public final class LogRebuild {
    private static final Logger LOG = LoggerFactory.getLogger(LogRebuild.class);

    private LogRebuild() {}

    /**
     * Activates {@code segment}, which must contain only complete batches. Keeps its index entries and reads only the
     * data after the last entry.
     *
     * @return the offset after its last batch, or its base offset if it is empty
     */
    public static long resume(LogSegment segment, ByteBuffer window) throws IOException {
        segment.beginRescan();
        try {
            return rescan(segment, window);
        } finally {
            segment.endRescan();
        }
    }

    private static long rescan(LogSegment segment, ByteBuffer window) throws IOException {
        SegmentFile records = segment.records();
        segment.indexes().activate();
        segment.activate();
        if (records.sizeBytes() == 0) {
            segment.indexes().clear();
            return segment.baseOffset();
        }
        TimeIndex.Entry lastTime = segment.indexes().lastTime();
        long firstTimestampMs = firstTimestampMs(segment, window);
        segment.resume(firstTimestampMs, lastTime.timestampMs(), lastTime.offset());
        long indexedOffset = segment.indexes().lastIndexedOffset();
        int from = segment.indexes().positionOf(indexedOffset, records);
        BatchCursor cursor = new BatchCursor(records, from, records.sizeBytes(), window);
        long nextOffset = segment.baseOffset();
        while (cursor.next()) {
            RecordBatch batch = cursor.batch();
            if (batch.lastOffset() < segment.baseOffset()) {
                throw misplaced(records.path(), batch.lastOffset());
            }
            if (contradicts(batch, lastTime)) {
                return reindex(segment, window);
            }
            segment.indexBatch(batch, cursor.position());
            nextOffset = batch.nextOffset();
        }
        segment.failIfCorrupt(cursor);
        boolean hasTime = lastTime.timestampMs() != RecordBatch.NO_TIMESTAMP;
        return hasTime && lastTime.offset() >= nextOffset ? reindex(segment, window) : nextOffset;
    }

    /** Returns the error for a segment that has an offset outside of the range that the file names give it. */
    public static IOException misplaced(Path segment, long offset) {
        return new IOException(
                segment + " contains offset " + offset
                        + ", which belongs to another segment. The file was renamed, replaced or corrupted. Compare the segments' names with the output of 'millrace dump-log'.");
    }

    /** An entry has the largest timestamp up to its offset, and names a batch that has this timestamp. */
    public static boolean contradicts(RecordBatch batch, TimeIndex.Entry entry) {
        if (entry.timestampMs() == RecordBatch.NO_TIMESTAMP) {
            return false;
        }
        return batch.lastOffset() == entry.offset()
                ? batch.maxTimestampMs() != entry.timestampMs()
                : batch.lastOffset() < entry.offset() && batch.maxTimestampMs() > entry.timestampMs();
    }

    /** Rebuilds indexes that contradict the batches, and therefore belong to other records. */
    private static long reindex(LogSegment segment, ByteBuffer window) throws IOException {
        logForeignIndexes(segment);
        segment.indexes().clear();
        return rescan(segment, window);
    }

    /** The rebuild removes the only evidence that the segment may have been replaced. */
    public static void logForeignIndexes(LogSegment segment) {
        LOG.warn(
                "Rebuilding the indexes of {}, which describe other records. If the segment file was replaced or truncated, restore it from a backup",
                segment.records().path());
    }

    public static long firstTimestampMs(LogSegment segment, ByteBuffer window) throws IOException {
        ByteBuffer header = window.clear().slice(0, RecordBatch.HEADER_BYTES); // Limits the window to a single header.
        BatchCursor cursor =
                new BatchCursor(segment.records(), 0, segment.records().sizeBytes(), header);
        if (!cursor.next()) {
            segment.failIfCorrupt(cursor);
            return RecordBatch.NO_TIMESTAMP;
        }
        return cursor.batch().maxTimestampMs();
    }

    /**
     * Replays the batches between the newest producer snapshot and {@code endOffset} into the producer state.
     *
     * @param segments in offset order
     */
    public static void rebuildProducerState(
            ProducerStateManager rebuildProducerState,
            List<LogSegment> segments,
            long logStartOffset,
            long endOffset,
            long nowMs,
            ByteBuffer window)
            throws IOException {
        rebuildProducerState.truncateAndReload(logStartOffset, endOffset, nowMs);
        for (int i = 0; i < segments.size(); i++) {
            long segmentEnd = i + 1 < segments.size() ? segments.get(i + 1).baseOffset() : endOffset;
            if (segmentEnd > rebuildProducerState.endOffset()) {
                replaySegment(rebuildProducerState, segments.get(i), endOffset, window);
                if (i + 1 < segments.size()) {
                    // No flush revisits a sealed segment.
                    TransactionIndex sealed = segments.get(i).indexes().transactions();
                    sealed.restore();
                    sealed.fsync(segments.get(i).records().opener());
                }
            }
        }
        rebuildProducerState.endOffset(endOffset);
    }

    private static void replaySegment(
            ProducerStateManager rebuildProducerState, LogSegment segment, long endOffset, ByteBuffer window)
            throws IOException {
        SegmentFile records = segment.records();
        long from = rebuildProducerState.endOffset();
        int position = from <= segment.baseOffset() ? 0 : segment.indexes().positionOf(from, records);
        BatchCursor cursor = new BatchCursor(records, position, records.sizeBytes(), window);
        while (cursor.next() && cursor.batch().baseOffset() < endOffset) {
            if (cursor.batch().lastOffset() >= from) {
                append(rebuildProducerState, segment, cursor);
            }
        }
        segment.failIfCorrupt(cursor);
    }

    /**
     * Applies the cursor's batch to the producer state, and adds any transaction that it aborts to the index if
     * missing.
     */
    private static void append(ProducerStateManager rebuildProducerState, LogSegment segment, BatchCursor cursor)
            throws IOException {
        if (cursor.batch().isControl() && !cursor.loadWhole()) {
            throw new IOException("The control batch at byte " + cursor.position() + " of "
                    + segment.records().path() + " has an invalid size of " + cursor.sizeBytes() + " bytes");
        }
        Optional<CompletedTransaction> completed;
        try {
            completed = rebuildProducerState.append(cursor.batch());
        } catch (CorruptRecordException corrupt) {
            throw new IOException(
                    "The batch at byte " + cursor.position() + " of "
                            + segment.records().path() + " is corrupt",
                    corrupt);
        }
        if (completed.isPresent() && completed.get().aborted()) {
            indexAborted(rebuildProducerState, segment.indexes().transactions(), completed.get());
        }
    }

    private static void indexAborted(
            ProducerStateManager rebuildProducerState, TransactionIndex index, CompletedTransaction aborted)
            throws IOException {
        List<AbortedTransaction> known = index.all();
        if (known.isEmpty() || known.get(known.size() - 1).lastOffset() < aborted.lastOffset()) {
            index.appendOrDefer(new AbortedTransaction(
                    aborted.producerId(),
                    aborted.firstOffset(),
                    aborted.lastOffset(),
                    rebuildProducerState.lastStableOffset(aborted)));
        }
    }
}
