package io.millrace.log.producer;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RequestProducerIds;

/**
 * Where a log continued after its topic was restored. Immutable.
 *
 * <p>Some clients start their sequence again at 0 after a deletion, without a new epoch. A batch with the sequence numbers of one from
 * before the deletion may therefore be a retry or new records, and nothing in it tells which.
 *
 * @param endOffset the first offset after the latest restore
 * @param renameOffset the batches below this offset were sent to another topic name, so their sequence numbers mean nothing here
 */
public record RestorePoint(long endOffset, long renameOffset) {
    /** For a log that was never restored. */
    public static final RestorePoint NONE = new RestorePoint(0, 0);

    /** The epoch of the marker that stops a producer for good. Clients take a new producer ID before they would reach it. */
    public static final short STOPPED_EPOCH = Short.MAX_VALUE;

    /** Returns whether a producer has written only under another topic name. */
    boolean voidsSequence(ProducerState state) {
        return state.batchCount() > 0 && state.lastOffset() < renameOffset;
    }

    /** Returns whether a batch that duplicates the one at an offset may be new records. An idempotency key leaves no doubt. */
    boolean isInDoubt(RecordBatch batch, long duplicatedOffset) {
        return duplicatedOffset < endOffset
                && endOffset > renameOffset
                && !RequestProducerIds.contains(batch.producerId());
    }
}
