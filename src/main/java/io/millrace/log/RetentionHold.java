package io.millrace.log;

import java.util.List;

/** Delays the deletion of expired segments that are still needed. Owned by the partition's context. */
@FunctionalInterface
public interface RetentionHold {
    /** Holds no segments. */
    RetentionHold NONE = (expired, nowMs) -> expired.size();

    /**
     * Returns how many of the segments that have expired by time or size may be deleted now, counting from the oldest. The last
     * range may be only the start of a segment.
     */
    int deletableCount(List<OffsetRange> expired, long nowMs);

    /** The offset range of a segment, and the disk space that its deletion frees, which is 0 for a part of a segment. */
    record OffsetRange(long baseOffset, long endOffset, long sizeBytes) {}
}
