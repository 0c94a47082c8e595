package io.millrace.partition;

import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatch;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.dispatch.QueueBudget;
import java.nio.ByteBuffer;

/**
 * An append that is queued for the owner. Immutable; the buffer belongs to the owner until the slot is completed.
 *
 * @param leaderEpoch the only leader epoch in which it may be appended, or {@link #ANY_EPOCH}
 */
record QueuedAppend(
        AppendBatch batch,
        int slot,
        ByteBuffer records,
        int sizeBytes,
        QueueBudget budget,
        AppendOrigin origin,
        int leaderEpoch)
        implements PartitionCommand {
    static final int ANY_EPOCH = -1;

    /** Returns the start of the batch in the buffer, even after a write has advanced the buffer's position. */
    int start() {
        return records.limit() - sizeBytes;
    }

    /**
     * Returns whether the sender can retry without creating duplicates. Coordinators check for themselves, and
     * producers are deduplicated by ID.
     */
    boolean isSafeToRetry() {
        return !origin.isFromProducer() || RecordBatch.hasProducerId(records, start());
    }

    /** Returns whether this is a marker from a transaction coordinator or an operator. */
    boolean isCoordinatorMarker() {
        return !origin.isFromProducer() && leaderEpoch == ANY_EPOCH;
    }

    /** Returns a copy whose transaction is marked as verified. */
    QueuedAppend asVerified() {
        return new QueuedAppend(batch, slot, records, sizeBytes, budget, AppendOrigin.VERIFIED_CLIENT, leaderEpoch);
    }

    @Override
    public void run(PartitionWriter writer) {
        budget.release(sizeBytes);
        writer.appends().append(this);
    }
}
