package io.millrace.feature.queues.partition;

import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
     * @param isView whether markers only end gaps, and gaps hold no jobs
     */
    static List<PositionedBatch> of(LogCursor cursor, long endOffset, boolean isView, ShareFetchParams params)
            throws CorruptRecordException {
        return of(cursor, endOffset, isView, params.maxRecords());
    }

    /** Returns the first gap from the cursor's offset up to {@code endOffset}, all of which the read must cover. */
    static Optional<Batch> firstGap(LogCursor cursor, long endOffset) throws CorruptRecordException {
        long next = cursor.nextOffset();
        for (PositionedBatch range : of(cursor, endOffset, false, Integer.MAX_VALUE)) {
            if (range.batch().isGap()) {
                return Optional.of(range.batch());
            }
            next = range.batch().last() + 1;
        }
        return next < endOffset ? Optional.of(new Batch(next, endOffset - 1, true)) : Optional.empty();
    }

    private static List<PositionedBatch> of(LogCursor cursor, long endOffset, boolean isView, int maxRecords)
            throws CorruptRecordException {
        ReadBatches read = new ReadBatches(cursor.nextOffset(), endOffset);
        cursor.until(endOffset);
        while (read.decodedRecords < maxRecords && cursor.nextBatch()) {
            RecordBatch batch = cursor.batch();
            if (cursor.isAborted() || (batch.isControl() && (isView || batch.recordCount() == 0))) {
                read.hideUntil(batch.baseOffset(), cursor);
                read.append(batch.nextOffset(), true, true, cursor);
            } else if (batch.recordCount() == 0) {
                read.hideUntil(batch.nextOffset(), cursor);
            } else if (batch.recordCount() < batch.nextOffset() - batch.baseOffset()) {
                read.addRecords(cursor, maxRecords);
            } else {
                read.add(batch.baseOffset(), batch.lastOffset(), cursor);
            }
        }
        read.hideUntil(cursor.nextOffset(), cursor); // The first batch after a gap can be beyond the end offset.
        return read.ranges;
    }

    /** Finds the gaps within a batch. */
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
        append(last + 1, false, cursor.batch().isControl(), cursor);
    }

    private void hideUntil(long offset, LogCursor cursor) {
        append(offset, true, false, cursor);
    }

    private void append(long untilOffset, boolean hidden, boolean marker, LogCursor cursor) {
        long end = Math.min(untilOffset, endOffset);
        if (end > next) {
            Batch range = new Batch(next, end - 1, hidden, marker);
            ranges.add(new PositionedBatch(
                    range, cursor.position() + cursor.batch().sizeBytes()));
            next = end;
        }
    }
}
