package io.millrace.log.producer;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RequestProducerIds;
import java.io.IOException;
import java.util.Optional;

/**
 * Where a log continued after its topic was restored. Clients count sequence numbers per topic name, and some start again at 0 after a
 * deletion without a new epoch. Before that offset, a batch is therefore identified by its sequence numbers and its records, and the
 * first batch of a sequence cannot be identified at all. Immutable.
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

    /** Returns whether a batch begins a sequence that is independent of the stored one. */
    boolean restartsSequence(ProducerState state, RecordBatch batch) {
        return precedes(state) && (renamed || batch.baseSequence() == 0);
    }

    /** Returns whether a producer has not written since the restore, so that it may or may not continue its sequence. */
    boolean precedes(ProducerState state) {
        return state.batchCount() > 0 && state.lastOffset() < offset;
    }

    /** Returns whether a batch may be a retry of the retained one in a slot, which has its sequence numbers. */
    boolean mayBeRetry(ProducerState state, int slot, RecordBatch batch) throws IOException {
        if (state.lastOffset(slot) >= offset) {
            return true;
        }
        // A request with an idempotency key gets new timestamps, but its producer ID identifies it.
        return !renamed && (RequestProducerIds.contains(batch.producerId()) || mayHaveRecordsOf(state, slot, batch));
    }

    /**
     * Returns whether a batch is either a retry or new records that equal the stored ones. That is the case for the first batch of a
     * sequence. When that fails, clients send each of the batches behind it as the first of a new epoch, so those are in doubt too.
     */
    boolean isAmbiguous(ProducerState state, RecordBatch batch) throws IOException {
        if (renamed || batch.baseSequence() != 0 || RequestProducerIds.contains(batch.producerId())) {
            return false;
        }
        int first = state.sequenceStart();
        if (first < 0 || state.lastOffset(first) >= offset) {
            return false;
        }
        if (batch.producerEpoch() == state.producerEpoch()) {
            return mayHaveRecordsOf(state, first, batch);
        }
        boolean mayBeRenumbered = batch.producerEpoch() > state.producerEpoch() && !batch.isTransactional();
        for (int slot = first + 1; mayBeRenumbered && slot < state.batchCount(); slot++) {
            if (mayHaveRecordsOf(state, slot, batch)) {
                return true;
            }
        }
        return false;
    }

    /** Without the stored records, only another creation time shows a difference. An append time has replaced it. */
    private boolean mayHaveRecordsOf(ProducerState state, int slot, RecordBatch batch) throws IOException {
        return state.lastOffsetDelta(slot) == batch.lastOffsetDelta()
                && stored.hasRecordsOf(state.lastOffset(slot), batch)
                        .orElse(batch.isLogAppendTime() || batch.maxTimestampMs() == state.timestampMs(slot));
    }

    /** A batch that is older than the retained ones has no known offset, so it may be from before the restore. */
    boolean allowsOldDuplicates() {
        return offset == 0;
    }
}
