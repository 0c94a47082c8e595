package io.millrace.store;

/**
 * Records that are one object of the store. Immutable.
 *
 * @param endOffset exclusive
 * @param term of the leader that wrote it
 * @param random makes the name one that nobody used before
 * @param recordBytes of the batches, with which the object begins
 * @param tailBytes of the {@link SegmentTail} behind them
 * @param largestTimestampMs of the records; the file's time where they have none
 * @param firstEpoch leader epoch of the first record
 * @param aborted whether some of its records are of aborted transactions
 */
public record StoredSegment(
        long baseOffset,
        long endOffset,
        int term,
        long random,
        long recordBytes,
        int tailBytes,
        long largestTimestampMs,
        int firstEpoch,
        boolean aborted) {
    public long sizeBytes() {
        return recordBytes + tailBytes;
    }

    /** Whether a list that names another object of the partition would be true of this one. */
    public boolean hasTheBytesOf(StoredSegment other) {
        return baseOffset == other.baseOffset
                && endOffset == other.endOffset
                && firstEpoch == other.firstEpoch
                && recordBytes == other.recordBytes
                && tailBytes == other.tailBytes;
    }
}
