package io.millrace.partition.replica;

import io.millrace.common.Invariants;

/**
 * The high watermark: the first offset that is not yet on every in-sync replica. Consumers read only below it.
 *
 * <p>Owned by the partition's context. It never exceeds the log end offset, and never decreases while this broker is
 * the leader.
 */
final class HighWatermark {
    private long offset;

    HighWatermark(long offset) {
        Invariants.check(offset >= 0, "high watermark %d is negative", offset);
        this.offset = offset;
    }

    long offset() {
        return offset;
    }

    /**
     * Advances to the offset that all in-sync replicas have reached.
     *
     * @param lowestEndOffset the smallest acknowledged end offset (exclusive) among the in-sync replicas
     * @return true if it advanced, in which case delayed requests must be woken
     */
    boolean advance(long lowestEndOffset, long logEndOffset) {
        Invariants.check(
                lowestEndOffset <= logEndOffset, "lowest end %d is above log end %d", lowestEndOffset, logEndOffset);
        if (lowestEndOffset <= offset) {
            return false; // A new leader does not know its followers' end offsets yet: wait, never move back.
        }
        offset = lowestEndOffset;
        return true;
    }
}
