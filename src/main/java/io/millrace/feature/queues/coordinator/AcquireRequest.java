package io.millrace.feature.queues.coordinator;

import java.util.List;

/**
 * A consumer's request to acquire records. Immutable.
 *
 * @param batches the batches read for it, in order, starting at {@link SharePartition#nextOffset}
 * @param maxRecords the maximum number of records, which may be exceeded a little to complete a batch
 * @param exact whether {@code maxRecords} is never exceeded (KIP-1206)
 * @param batchSize the record count after which a new range starts at the next batch boundary, so that records are
 *     acknowledged in manageable chunks
 */
public record AcquireRequest(String memberId, List<Batch> batches, int maxRecords, boolean exact, int batchSize) {
    public AcquireRequest {
        batches = List.copyOf(batches);
    }

    /**
     * The offset range of a record batch that was read, of a part of one, or of a gap.
     *
     * @param last the last offset, inclusive
     * @param hidden whether it is withheld from consumers because it has no records, or only aborted ones
     * @param marker whether it holds only transaction markers, which consumers skip themselves, or, if it is hidden, aborted records
     */
    public record Batch(long first, long last, boolean hidden, boolean marker) {
        public Batch(long first, long last, boolean hidden) {
            this(first, last, hidden, false);
        }

        /** Returns whether the log has nothing at these offsets. */
        public boolean isGap() {
            return hidden && !marker;
        }
    }
}
