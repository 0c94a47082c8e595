package io.millrace.feature.views;

import io.millrace.log.record.HeapSlice;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchPurpose;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What one fetch has collected from one partition of a view, and how far it has read. Confined to one thread at a time.
 * Invariant: every matching record from the fetch offset up to {@link #cursor} has been collected.
 */
final class ViewOutput {
    private final PartitionRead read;
    private final ResponseBudget budget;
    private final List<ByteBuffer> batches = new ArrayList<>();
    private int sizeBytes;
    private long collectedEnd;
    private long cursor;
    private int lastBatchEpoch = RecordBatch.NO_LEADER_EPOCH;

    ViewOutput(PartitionRead read, ResponseBudget budget) {
        this.read = read;
        this.budget = budget;
        this.collectedEnd = read.offset();
        this.cursor = read.offset();
    }

    /** The next offset to read. */
    long cursor() {
        return cursor;
    }

    /** The offset after the last collected record, or the fetch offset. */
    long collectedEnd() {
        return collectedEnd;
    }

    int lastBatchEpoch() {
        return lastBatchEpoch;
    }

    boolean hasAdvanced() {
        return cursor > read.offset();
    }

    /** Moves past records that do not match. */
    void skipTo(long offset, int batchEpoch) {
        if (offset > cursor) {
            cursor = offset;
            lastBatchEpoch = batchEpoch;
        }
    }

    /** Adds a batch of matching records, unless the response is full. */
    boolean tryAdd(ByteBuffer batch) {
        if (!budget.tryReserve(batch.remaining(), read.maxBytes() - sizeBytes)) {
            return false;
        }
        RecordBatch header = new RecordBatch().wrap(batch, 0);
        batches.add(batch);
        sizeBytes += batch.remaining();
        collectedEnd = header.nextOffset();
        skipTo(collectedEnd, header.leaderEpoch());
        return true;
    }

    /** Returns the batches, followed by a marker if the cursor has moved past the last of them. */
    RecordSlice toSlice(FetchPurpose purpose) {
        List<ByteBuffer> all = new ArrayList<>(batches);
        if (cursor > collectedEnd && purpose != FetchPurpose.CLIENT_WITHOUT_CONTROL_BATCHES) {
            all.add(GapMarkers.control(cursor - 1, lastBatchEpoch));
        } else if (cursor > collectedEnd && batches.isEmpty()) {
            long lastOffset = Math.min(cursor - 1, read.offset() + Integer.MAX_VALUE - 1);
            all.add(GapMarkers.withoutControl(read.offset(), lastOffset, lastBatchEpoch));
        }
        return HeapSlice.of(all);
    }
}
