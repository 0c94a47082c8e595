package io.millrace.cluster;

/**
 * What of a partition is in the object store, and where its newest list of objects is. Immutable. Only the leader of a term changes it,
 * from what it was; so there is one history of lists whoever else goes on writing.
 *
 * <p>Invariant: every record from {@code startOffset} to {@code endOffset} is in an object of that list.
 *
 * @param term of the leader that wrote the list; with the next two the list's name
 * @param sequence grows with each list
 * @param random makes the name one that nobody used before
 * @param startOffset first offset that was not deleted; it may be behind {@code endOffset} after a deletion on demand
 * @param endOffset exclusive
 * @param lastEpoch leader epoch of the record before {@code endOffset}; -1 where none was ever copied, or the copies were given up
 * @param sizeBytes of all objects of the list
 */
public record TierMark(
        int term,
        long sequence,
        long random,
        long startOffset,
        long endOffset,
        int lastEpoch,
        long sizeBytes,
        int segments) {
    /** Whether nothing of the partition is in the store any more. */
    public boolean isEmpty() {
        return startOffset >= endOffset;
    }

    /** Whether the store was turned off for the partition, so that files before {@code endOffset} have no copies any more. */
    public boolean isGivenUp() {
        return isEmpty() && lastEpoch < 0;
    }

    /** Whether an offset can be read from the store. */
    public boolean has(long offset) {
        return offset >= startOffset && offset < endOffset;
    }

    /** First offset of a partition whose files begin at {@code localStart}: what was deleted on demand stays deleted. */
    public long firstOffset(long localStart) {
        if (startOffset < endOffset) {
            return startOffset;
        }
        return startOffset == endOffset ? localStart : Math.max(startOffset, localStart);
    }

    /** The same after everything before {@code offset} was deleted. */
    public TierMark startingAt(long offset) {
        return offset <= startOffset
                ? this
                : new TierMark(term, sequence, random, offset, endOffset, lastEpoch, sizeBytes, segments);
    }
}
