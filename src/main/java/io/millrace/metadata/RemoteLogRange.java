package io.millrace.metadata;

/**
 * The offset range that a partition has in remote storage, and a pointer to its latest manifest (the list of its
 * objects). Immutable. Only the leader of the current epoch changes it, by compare-and-set, so manifests form a single
 * history even if another broker keeps uploading.
 *
 * <p>Invariant: every record from {@code startOffset} to {@code endOffset} is in an object of that manifest.
 *
 * @param leaderEpoch the epoch of the leader that wrote the manifest; together with the next two fields, it forms the
 *     manifest's name
 * @param sequence increases with each manifest
 * @param random makes the name unique
 * @param startOffset the first offset that has not been deleted; may exceed {@code endOffset} after an explicit record
 *     deletion
 * @param endOffset exclusive
 * @param lastEpoch the leader epoch of the record before {@code endOffset}; -1 if nothing was ever uploaded, or the
 *     uploads were discarded
 * @param sizeBytes the total size of the objects in the manifest
 */
public record RemoteLogRange(
        int leaderEpoch,
        long sequence,
        long random,
        long startOffset,
        long endOffset,
        int lastEpoch,
        long sizeBytes,
        int segments) {
    /** Returns whether the partition has no data left in remote storage. */
    public boolean isEmpty() {
        return startOffset >= endOffset;
    }

    /**
     * Returns whether tiered storage was disabled for the partition, so that segments before {@code endOffset} no
     * longer have remote copies.
     */
    public boolean isTieringDisabled() {
        return isEmpty() && lastEpoch < 0;
    }

    /** Returns whether the offset can be read from remote storage. */
    public boolean contains(long offset) {
        return offset >= startOffset && offset < endOffset;
    }

    /**
     * Returns the log start offset of a partition whose local log starts at {@code localStart}. Explicitly deleted
     * records stay deleted.
     */
    public long logStartOffset(long localStart) {
        if (startOffset < endOffset) {
            return startOffset;
        }
        return startOffset == endOffset ? localStart : Math.max(startOffset, localStart);
    }

    /** Returns a copy with everything before {@code offset} deleted. */
    public RemoteLogRange startingAt(long offset) {
        return offset <= startOffset
                ? this
                : new RemoteLogRange(leaderEpoch, sequence, random, offset, endOffset, lastEpoch, sizeBytes, segments);
    }
}
