package io.millrace.partition;

import io.millrace.cluster.TierMark;
import io.millrace.storage.RetentionHold.Span;
import java.util.List;

/**
 * Keeps the files of a partition until this node has just seen their copies in the object store. That the metadata names a copy says only
 * that it was there once, in the bucket that its leader had then.
 *
 * <p>Thread-safe because each offset has one writer: the partition's owner says what it wants to delete, and who looks into the store what
 * is there.
 */
public final class StoreHold {
    private volatile long wantedEnd;
    private volatile long seenEnd;

    /** How many of the segments that are over on the disk may go now; the others are to be looked for. */
    int release(List<Span> expired, TierMark mark) {
        wantedEnd = expired.isEmpty() ? 0 : expired.get(expired.size() - 1).endOffset();
        long safeEnd = Math.max(seenEnd, mark.startOffset());
        return (int)
                expired.stream().takeWhile(span -> span.endOffset() <= safeEnd).count();
    }

    /** End of the files that would go if their copies were seen. */
    public long wantedEnd() {
        return wantedEnd;
    }

    /** End of the copies that were seen. */
    public long seenEnd() {
        return seenEnd;
    }

    void seen(long endOffset) {
        seenEnd = endOffset;
    }
}
