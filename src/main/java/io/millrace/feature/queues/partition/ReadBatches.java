package io.millrace.feature.queues.partition;

import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;

/**
 * The offset ranges of a read, without copies of its records. Offsets that compaction or a view has left out become hidden
 * ranges, so that they take no locks and do not count against a consumer's limit. Confined to one call.
 */
final class ReadBatches {
    private final List<PositionedBatch> ranges = new ArrayList<>();
    private final long endOffset;
    private long next;
    private int decodedRecords;

    private ReadBatches(long fromOffset, long endOffset) {
        this.endOffset = endOffset;
        this.next = fromOffset;
    }

    /** A range, and the end position of its batch in the slice. */
    record PositionedBatch(Batch batch, int endPosition) {}

    /**
     * Returns consecutive ranges from the cursor's offset up to {@code endOffset}, which can be inside a batch.
     *
     * @param hidesMarkers true for a view, whose markers only end gaps
     */
    static List<PositionedBatch> of(LogCursor cursor, long endOffset, boolean hidesMarkers, ShareFetchParams params)
            throws CorruptRecordException {
        ReadBatches read = new ReadBatches(cursor.nextOffset(), endOffset);
        cursor.until(endOffset);
        while (read.decodedRecords < params.maxRecords() && cursor.nextBatch()) {
            RecordBatch batch = cursor.batch();
            if (cursor.isAborted() || batch.recordCount() == 0 || (hidesMarkers && batch.isControl())) {
                read.hideUntil(batch.nextOffset(), cursor);
            } else if (params.exact() && batch.recordCount() < batch.nextOffset() - batch.baseOffset()) {
                read.addRecords(cursor, params.maxRecords());
            } else {
                read.add(batch.baseOffset(), batch.lastOffset(), cursor);
            }
        }
        return read.ranges;
    }

    /** Finds the gaps within a batch. They matter only to a consumer that does not acquire whole batches. */
    private void addRecords(LogCursor cursor, int maxRecords) throws CorruptRecordException {
        while (cursor.nextInBatch()) {
            if (decodedRecords++ == maxRecords) {
                return;
            }
            add(cursor.record().offset(), cursor.record().offset(), cursor);
        }
        hideUntil(cursor.batch().nextOffset(), cursor);
    }

    private void add(long first, long last, LogCursor cursor) {
        hideUntil(first, cursor);
        append(last + 1, false, cursor);
    }

    private void hideUntil(long offset, LogCursor cursor) {
        append(offset, true, cursor);
    }

    private void append(long untilOffset, boolean hidden, LogCursor cursor) {
        long end = Math.min(untilOffset, endOffset);
        if (end > next) {
            Batch range =
                    new Batch(next, end - 1, hidden, !hidden && cursor.batch().isControl());
            ranges.add(new PositionedBatch(
                    range, cursor.position() + cursor.batch().sizeBytes()));
            next = end;
        }
    }
}
