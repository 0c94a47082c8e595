package io.millrace.log.producer;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RequestProducerIds;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Where a log continued after its topic was restored. Clients count sequence numbers per topic name, and some start again at 0 after a
 * deletion without a new epoch. A batch that matches one from before that offset, even in its records, may therefore be a retry or
 * new. Immutable.
 *
 * @param offset the first offset after the latest restore, or the log start offset if that is higher
 * @param exact false if the log starts at that offset, so that the batches below it may also be from after the restore
 * @param renamed whether that restore changed the topic's name
 */
public record RestorePoint(long offset, boolean exact, boolean renamed, StoredBatches stored) {
    /** Compares a batch with the log's content. */
    @FunctionalInterface
    public interface StoredBatches {
        /** Returns whether the batch that ends at this offset has the same records; empty if it was compacted or is no longer local. */
        Optional<Boolean> hasRecordsOf(long lastOffset, RecordBatch batch) throws IOException;
    }

    private static final long MAX_CLOCK_SKEW_MS = Duration.ofHours(1).toMillis();

    /** For a log that was never restored. */
    public static final RestorePoint NONE = new RestorePoint(0, true, false, (lastOffset, batch) -> Optional.empty());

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
        return !separatesNames()
                && (RequestProducerIds.contains(batch.producerId()) || mayHaveRecordsOf(state, slot, batch));
    }

    /** Returns whether every batch below the offset was sent to another topic name, so that none of them can be retried here. */
    private boolean separatesNames() {
        return renamed && exact;
    }

    /** Returns whether a match with the retained batch in a slot may also be new records that equal the stored ones. */
    boolean isAmbiguous(ProducerState state, int slot) {
        // An idempotency key identifies a request only under one topic name.
        return state.lastOffset(slot) < offset && (renamed || !RequestProducerIds.contains(state.producerId()));
    }

    /** When an ambiguous batch fails, clients send each of those behind it as the first of a new epoch, so they are in doubt too. */
    boolean mayBeRenumbered(ProducerState state, RecordBatch batch) throws IOException {
        if (separatesNames()
                || batch.baseSequence() != 0
                || batch.producerEpoch() <= state.producerEpoch()
                || batch.isTransactional()
                || state.batchCount() == 0
                || !isAmbiguous(state, state.sequenceStart())) {
            return false;
        }
        for (int slot = state.sequenceStart() + 1; slot < state.batchCount(); slot++) {
            if (mayHaveRecordsOf(state, slot, batch)) {
                return true;
            }
        }
        return false;
    }

    private boolean mayHaveRecordsOf(ProducerState state, int slot, RecordBatch batch) throws IOException {
        return state.lastOffsetDelta(slot) == batch.lastOffsetDelta()
                && stored.hasRecordsOf(state.lastOffset(slot), batch)
                        .orElse(fitsTimestamp(batch, state.timestampMs(slot)));
    }

    /** A client resends the same timestamps. Of an append time, it is only known that they precede it, by another clock. */
    private static boolean fitsTimestamp(RecordBatch batch, long storedTimestampMs) {
        return batch.isLogAppendTime()
                ? batch.baseTimestampMs() <= storedTimestampMs + MAX_CLOCK_SKEW_MS
                : batch.maxTimestampMs() == storedTimestampMs;
    }

    /** A batch that is older than the retained ones has no known offset, so it may be from before the restore. */
    boolean allowsOldDuplicates() {
        return offset == 0;
    }
}
