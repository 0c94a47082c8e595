package io.millrace.feature.queues.partition;

import io.millrace.common.AbortedTransaction;
import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Extracts the offset ranges of a read from its batch headers, without copying the records. Stateless. */
final class ReadBatches {
    private static final int WINDOW_BYTES = 4_096;

    private ReadBatches() {}

    /** A batch and its end position in the slice. */
    record PositionedBatch(Batch batch, int endPosition) {}

    /**
     * Returns the batches of a slice. The first one starts at the requested offset.
     *
     * @param aborted the transactions whose records are not delivered to this group
     */
    static List<PositionedBatch> of(RecordSlice records, long fromOffset, List<AbortedTransaction> aborted)
            throws IOException {
        return of(records, fromOffset, aborted, false);
    }

    /**
     * Returns the batches of a view. The offsets that it has left out become hidden batches, so that they take no locks
     * and are never delivered or written to a DLQ.
     */
    static List<PositionedBatch> ofView(RecordSlice records, long fromOffset) throws IOException {
        return of(records, fromOffset, List.of(), true);
    }

    private static List<PositionedBatch> of(
            RecordSlice records, long fromOffset, List<AbortedTransaction> aborted, boolean hidesGaps)
            throws IOException {
        List<PositionedBatch> batches = new ArrayList<>();
        ByteBuffer window = ByteBuffer.allocate(Math.min(WINDOW_BYTES, Math.max(1, records.sizeBytes())));
        window.limit(0);
        RecordBatch header = new RecordBatch();
        int windowStart = 0;
        int position = 0;
        long next = fromOffset;
        while (position + RecordBatch.HEADER_BYTES <= records.sizeBytes()) {
            if (position + RecordBatch.HEADER_BYTES > windowStart + window.limit()) {
                fill(window, records, position);
                windowStart = position;
            }
            header.wrap(window, position - windowStart);
            if (position + header.sizeBytes() > records.sizeBytes()) {
                break;
            }
            long gapEnd = header.isControl() ? header.nextOffset() : header.baseOffset();
            if (hidesGaps && gapEnd > next) {
                batches.add(new PositionedBatch(new Batch(next, gapEnd - 1, true), position));
                next = gapEnd;
            }
            if (header.lastOffset() >= next) {
                batches.add(new PositionedBatch(
                        new Batch(next, header.lastOffset(), isAborted(header, aborted), header.isControl()),
                        position + header.sizeBytes()));
                next = header.lastOffset() + 1;
            }
            position += header.sizeBytes();
        }
        return batches;
    }

    private static void fill(ByteBuffer window, RecordSlice records, int from) throws IOException {
        window.clear();
        int position = from;
        while (window.hasRemaining() && position < records.sizeBytes()) {
            int count = records.read(window, position);
            if (count <= 0) {
                break;
            }
            position += count;
        }
        window.flip();
    }

    static boolean isAborted(RecordBatch batch, List<AbortedTransaction> aborted) {
        return batch.isTransactional()
                && !batch.isControl()
                && aborted.stream()
                        .anyMatch(transaction -> transaction.producerId() == batch.producerId()
                                && transaction.firstOffset() <= batch.baseOffset()
                                && batch.baseOffset() <= transaction.lastOffset());
    }
}
