package io.millrace.log.producer;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RequestProducerIds;

/**
 * Where a log continued after its topic was restored. Clients count sequence numbers per topic name, and may start again after a
 * deletion, so a number from before that offset does not identify a batch. Immutable.
 *
 * @param sameNameOffset the batches from here on are known to have been written under the topic's current name
 * @param offset the first offset after the latest restore
 * @param earlier identifies retries of the batches before {@code sameNameOffset}
 */
public record RestorePoint(long sameNameOffset, long offset, StoredBatches earlier) {
    /** Compares a batch with the log's content. */
    @FunctionalInterface
    public interface StoredBatches {
        StoredBatches NONE = (lastOffset, batch) -> false;

        /** Returns whether the batch that ends at this offset has the same checksum. */
        boolean contains(long lastOffset, RecordBatch batch);
    }

    /** For a log that was never restored. */
    public static final RestorePoint NONE = new RestorePoint(0, 0, StoredBatches.NONE);

    /** Returns whether the producer's sequence numbers may belong to another topic name. */
    boolean voidsSequence(ProducerState state) {
        return state.batchCount() > 0 && state.lastOffset() < sameNameOffset;
    }

    /** Returns whether a batch begins a sequence that is independent of the stored one. */
    boolean restartsSequence(ProducerState state, RecordBatch batch) {
        return voidsSequence(state)
                || (batch.baseSequence() == 0 && state.lastOffset() < offset && state.batchCount() > 0);
    }

    /** Returns whether a batch is a retry of the stored one that has its sequence numbers. */
    boolean isRetry(RecordBatch batch, long storedOffset, long storedTimestampMs) {
        if (storedOffset < sameNameOffset) {
            return earlier.contains(storedOffset, batch);
        }
        return storedOffset >= offset || hasTimestampOf(batch, storedTimestampMs);
    }

    /** A client resends the same timestamps. A request with an idempotency key gets new ones, but its producer ID identifies it. */
    private static boolean hasTimestampOf(RecordBatch batch, long storedTimestampMs) {
        return RequestProducerIds.contains(batch.producerId())
                || (batch.isLogAppendTime()
                        ? batch.baseTimestampMs() <= storedTimestampMs
                        : batch.maxTimestampMs() == storedTimestampMs);
    }

    /** A batch that is older than the retained ones has no known offset, so it may be from before the restore. */
    boolean allowsOldDuplicates() {
        return offset == 0;
    }
}
