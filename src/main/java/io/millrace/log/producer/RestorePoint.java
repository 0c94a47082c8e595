package io.millrace.log.producer;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RequestProducerIds;
import java.io.IOException;
import java.util.Optional;

/**
 * Where a log continued after its topic was restored. Clients count sequence numbers per topic name, and some start again at 0 after a
 * deletion without a new epoch. Before that offset, a batch is therefore identified by its sequence numbers and its records. Immutable.
 *
 * @param offset the first offset after the latest restore
 * @param renamed whether that restore changed the topic's name
 */
public record RestorePoint(long offset, boolean renamed, StoredBatches stored) {
    /** Compares a batch with the log's content. */
    @FunctionalInterface
    public interface StoredBatches {
        /** Returns whether the batch that ends at this offset has the same records; empty if it was compacted or is no longer local. */
        Optional<Boolean> hasRecordsOf(long lastOffset, RecordBatch batch) throws IOException;
    }

    /** For a log that was never restored. */
    public static final RestorePoint NONE = new RestorePoint(0, false, (lastOffset, batch) -> Optional.empty());

    /** Returns whether the producer's sequence numbers belong to another topic name. */
    boolean voidsSequence(ProducerState state) {
        return renamed && precedes(state);
    }

    /** Returns whether a batch begins a sequence that is independent of the stored one. */
    boolean restartsSequence(ProducerState state, RecordBatch batch) {
        return precedes(state) && (renamed || batch.baseSequence() == 0);
    }

    private boolean precedes(ProducerState state) {
        return state.batchCount() > 0 && state.lastOffset() < offset;
    }

    /** Returns whether a batch is a retry of the stored one that has its sequence numbers. */
    boolean isRetry(RecordBatch batch, long storedOffset, long storedTimestampMs) throws IOException {
        if (storedOffset >= offset || renamed) {
            return storedOffset >= offset;
        }
        // A request with an idempotency key gets new timestamps, but its producer ID identifies it.
        return RequestProducerIds.contains(batch.producerId())
                || stored.hasRecordsOf(storedOffset, batch).orElseGet(() -> fitsTimestamp(batch, storedTimestampMs));
    }

    /** A client resends the same timestamps. Of an append time, it is only known that they precede it. */
    private static boolean fitsTimestamp(RecordBatch batch, long storedTimestampMs) {
        return batch.isLogAppendTime()
                ? batch.baseTimestampMs() <= storedTimestampMs
                : batch.maxTimestampMs() == storedTimestampMs;
    }

    /** A batch that is older than the retained ones has no known offset, so it may be from before the restore. */
    boolean allowsOldDuplicates() {
        return offset == 0;
    }
}
