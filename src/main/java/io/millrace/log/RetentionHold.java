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

    /** Limits a round of retention to an offset, which can be inside a segment. */
    @FunctionalInterface
    interface Limit {
        Limit NONE = (expired, released) -> Long.MAX_VALUE;

        /** Returns the first offset to keep, given the expired ranges and how many of them the hold has released. */
        long keptFrom(List<OffsetRange> expired, int released);
    }

    /** The offset range of a segment, and the disk space that its deletion frees, which is 0 for a part of a segment. */
    record OffsetRange(long baseOffset, long endOffset, long sizeBytes) {
        /** Returns the end offset of the first {@code count} ranges, or 0 if that is none. */
        public static long endOfFirst(int count, List<OffsetRange> ranges) {
            return count == 0 ? 0 : ranges.get(count - 1).endOffset();
        }

        /** Returns the number of leading ranges that end at or before an offset. */
        public static int countBefore(List<OffsetRange> ranges, long offset) {
            return (int) ranges.stream()
                    .takeWhile(range -> range.endOffset() <= offset)
                    .count();
        }
    }
}
