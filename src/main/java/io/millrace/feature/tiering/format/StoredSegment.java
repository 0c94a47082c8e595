package io.millrace.feature.tiering.format;

/**
 * The metadata of a remote segment, which is stored as one object. Immutable.
 *
 * @param endOffset exclusive
 * @param leaderEpoch the epoch of the leader that uploaded it
 * @param random makes the object name unique
 * @param recordBytes the size of the batches at the start of the object
 * @param footerBytes the size of the {@link SegmentFooter} after them
 * @param largestTimestampMs the largest record timestamp, or the file's modification time if the records have none
 * @param firstEpoch the leader epoch of the first record
 * @param aborted whether it contains records of aborted transactions
 */
public record StoredSegment(
        long baseOffset,
        long endOffset,
        int leaderEpoch,
        long random,
        long recordBytes,
        int footerBytes,
        long largestTimestampMs,
        int firstEpoch,
        boolean aborted) {
    public long sizeBytes() {
        return recordBytes + footerBytes;
    }

    /** Returns whether the manifest entry of another segment of the partition also describes this one. */
    public boolean hasSameContent(StoredSegment other) {
        return baseOffset == other.baseOffset
                && endOffset == other.endOffset
                && firstEpoch == other.firstEpoch
                && recordBytes == other.recordBytes
                && footerBytes == other.footerBytes;
    }
}
