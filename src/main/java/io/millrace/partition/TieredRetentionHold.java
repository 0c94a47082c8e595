package io.millrace.partition;

import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.metadata.RemoteLogRange;
import java.util.List;

/**
 * Retains a partition's local segments until this broker has freshly verified that they exist in tiered storage. The
 * metadata proves only that an upload once succeeded, to the bucket that the leader used at the time.
 *
 * <p>Thread-safe because each offset has a single writer: the partition's owner sets what it wants to delete, and the
 * verifier sets what it has found.
 */
public final class TieredRetentionHold {
    private volatile long requestedEnd;
    private volatile long verifiedEnd;

    /** Returns how many locally expired segments may be deleted now, and requests verification of the others. */
    int deletableCount(List<OffsetRange> expired, RemoteLogRange mark) {
        requestedEnd = expired.isEmpty() ? 0 : expired.get(expired.size() - 1).endOffset();
        long safeEnd = Math.max(verifiedEnd, mark.startOffset());
        return (int)
                expired.stream().takeWhile(span -> span.endOffset() <= safeEnd).count();
    }

    /** Returns the end offset of the segments that can be deleted once their uploads are verified. */
    public long requestedEnd() {
        return requestedEnd;
    }

    /** Returns the end offset of the verified uploads. */
    public long verifiedEnd() {
        return verifiedEnd;
    }

    void markVerified(long endOffset) {
        verifiedEnd = endOffset;
    }
}
