package io.millrace.log.producer;

import io.millrace.common.ActiveProducer;
import io.millrace.log.record.RecordBatch;
import java.util.Arrays;

/**
 * The state of one producer in a log: its epoch, its last five batches and its open transaction.
 *
 * <p>Owned by the partition's context. All retained batches have the same epoch; a new epoch clears them.
 */
final class ProducerState {
    /** The maximum number of in-flight batches per producer. */
    static final int MAX_BATCHES = 5;

    static final long NO_TRANSACTION = -1;

    /** The heap that a state takes with its map entry, if it has had one batch and if it has had more. */
    static final int SMALL_HEAP_BYTES = 192;

    static final int LARGE_HEAP_BYTES = 368;

    /** Half of the sequence space. Beyond it, wraparound makes older and newer sequences indistinguishable. */
    private static final long MAX_CONTIGUOUS = 1L << 30;

    private final long producerId;
    private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
    private int coordinatorEpoch = -1;
    private long lastTimestampMs = RecordBatch.NO_TIMESTAMP;
    private long transactionFirstOffset = NO_TRANSACTION;

    /** Oldest first; grown on demand, because most producers have few batches in a partition. */
    private Batch[] batches = new Batch[1];

    private int batchCount;

    /**
     * The length of the run of consecutive sequences that ends with the last record. All of those records are in the
     * log.
     */
    private long contiguousCount;

    /** The producer has expired, and this state only hides an older one on disk. */
    private boolean tombstone;

    /** The metadata of one batch. The object is reused when its batch is evicted. */
    private static final class Batch {
        private int lastSequence;
        private int offsetDelta;
        private long lastOffset;
        private long timestampMs;

        int firstSequence() {
            return lastSequence == RecordBatch.NO_SEQUENCE
                    ? RecordBatch.NO_SEQUENCE
                    : RecordBatch.subtractSequence(lastSequence, offsetDelta);
        }
    }

    ProducerState(long producerId) {
        this.producerId = producerId;
    }

    long producerId() {
        return producerId;
    }

    int heapBytes() {
        return batches.length == 1 ? SMALL_HEAP_BYTES : LARGE_HEAP_BYTES;
    }

    boolean isTombstone() {
        return tombstone;
    }

    void makeTombstone() {
        tombstone = true;
    }

    short producerEpoch() {
        return producerEpoch;
    }

    /** Epoch of the coordinator that wrote the last marker, or -1. */
    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** Largest timestamp of the last batch or marker. */
    long lastTimestampMs() {
        return lastTimestampMs;
    }

    boolean inTransaction() {
        return transactionFirstOffset != NO_TRANSACTION;
    }

    /** Returns the first offset of the open transaction, or {@link #NO_TRANSACTION}. */
    long transactionFirstOffset() {
        return transactionFirstOffset;
    }

    int lastSequence() {
        return batchCount == 0 ? RecordBatch.NO_SEQUENCE : batches[batchCount - 1].lastSequence;
    }

    /** Offset of the last record written, or -1. */
    long lastOffset() {
        return batchCount == 0 ? -1 : batches[batchCount - 1].lastOffset;
    }

    /** Distance between first and last offset of the last batch. */
    int lastOffsetDelta() {
        return batchCount == 0 ? 0 : batches[batchCount - 1].offsetDelta;
    }

    /** Returns the number of retained batches. Slot 0 is the oldest. */
    int batchCount() {
        return batchCount;
    }

    int lastSequence(int slot) {
        return batches[slot].lastSequence;
    }

    long lastOffset(int slot) {
        return batches[slot].lastOffset;
    }

    int lastOffsetDelta(int slot) {
        return batches[slot].offsetDelta;
    }

    long timestampMs(int slot) {
        return batches[slot].timestampMs;
    }

    /** Returns the slot of the latest retained batch from an offset on that has the sequence numbers of {@code batch}, or -1. */
    int duplicateOf(RecordBatch batch, long fromOffset) {
        if (batch.producerEpoch() != producerEpoch) {
            return -1;
        }
        int first = batch.baseSequence();
        if (first == RecordBatch.addSequence(lastSequence(), 1) && first > 0) {
            return -1; // A sequence that has started again may reach the numbers of an older batch.
        }
        int last = batch.lastSequence();
        for (int slot = batchCount - 1; slot >= 0 && batches[slot].lastOffset >= fromOffset; slot--) {
            if (batches[slot].lastSequence == last && batches[slot].firstSequence() == first) {
                return slot;
            }
        }
        return -1;
    }

    /** Returns whether a batch duplicates one that was written before the retained batches. */
    boolean isOldDuplicate(RecordBatch batch) {
        if (batchCount == 0 || batch.producerEpoch() != producerEpoch) {
            return false;
        }
        int toItsFirst = RecordBatch.subtractSequence(lastSequence(), batch.baseSequence());
        int toItsLast = RecordBatch.subtractSequence(lastSequence(), batch.lastSequence());
        int toOldest = RecordBatch.subtractSequence(lastSequence(), batches[0].firstSequence());
        return toItsFirst < contiguousCount && toItsLast > toOldest && toItsLast <= toItsFirst;
    }

    /** Whether records before the retained batches are known to be in the log. */
    boolean isContiguousBeyondBatches() {
        return batchCount == MAX_BATCHES
                && contiguousCount > RecordBatch.subtractSequence(lastSequence(), batches[0].firstSequence()) + 1L;
    }

    int contiguousCount() {
        return (int) contiguousCount;
    }

    void contiguousCount(int count) {
        contiguousCount = count;
    }

    /**
     * Returns the verdict for a batch for which {@link #isOldDuplicate} is true: it precedes the oldest retained batch.
     */
    ProducerVerdict.OldDuplicate oldDuplicate() {
        return new ProducerVerdict.OldDuplicate(batches[0].lastOffset - batches[0].offsetDelta);
    }

    ProducerVerdict.Duplicate duplicate(int slot) {
        Batch batch = batches[slot];
        return new ProducerVerdict.Duplicate(batch.lastOffset - batch.offsetDelta, batch.lastOffset, batch.timestampMs);
    }

    void addBatch(short epoch, int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        beginEpoch(epoch);
        boolean follows = batchCount > 0
                && RecordBatch.subtractSequence(lastSequence, offsetDelta)
                        == RecordBatch.addSequence(lastSequence(), 1);
        contiguousCount = Math.min(MAX_CONTIGUOUS, (follows ? contiguousCount : 0) + offsetDelta + 1);
        Batch batch = freeSlot();
        batch.lastSequence = lastSequence;
        batch.lastOffset = lastOffset;
        batch.offsetDelta = offsetDelta;
        batch.timestampMs = timestampMs;
        lastTimestampMs = timestampMs;
    }

    private Batch freeSlot() {
        if (batchCount == MAX_BATCHES) {
            Batch oldest = batches[0];
            System.arraycopy(batches, 1, batches, 0, MAX_BATCHES - 1);
            batches[MAX_BATCHES - 1] = oldest;
            return oldest;
        }
        if (batchCount == batches.length) {
            batches = Arrays.copyOf(batches, MAX_BATCHES);
        }
        if (batches[batchCount] == null) {
            batches[batchCount] = new Batch();
        }
        return batches[batchCount++];
    }

    private void beginEpoch(short epoch) {
        if (producerEpoch != epoch) {
            batchCount = 0;
            producerEpoch = epoch;
        }
    }

    void beginTransaction(long firstOffset) {
        transactionFirstOffset = firstOffset;
    }

    /** Clears the open transaction, whose records have all been deleted. */
    void clearTransaction() {
        transactionFirstOffset = NO_TRANSACTION;
    }

    void endTransaction(short epoch, int coordinatorEpoch, long timestampMs) {
        beginEpoch(epoch);
        this.coordinatorEpoch = coordinatorEpoch;
        this.transactionFirstOffset = NO_TRANSACTION;
        this.lastTimestampMs = timestampMs;
    }

    ActiveProducer describe() {
        return new ActiveProducer(
                producerId, producerEpoch, lastSequence(), lastTimestampMs, coordinatorEpoch, transactionFirstOffset);
    }

    /** Restores the snapshot fields other than the last batch. */
    void restore(short epoch, int coordinatorEpoch, long timestampMs, long transactionFirstOffset) {
        this.producerEpoch = epoch;
        this.coordinatorEpoch = coordinatorEpoch;
        this.lastTimestampMs = timestampMs;
        this.transactionFirstOffset = transactionFirstOffset;
    }
}
