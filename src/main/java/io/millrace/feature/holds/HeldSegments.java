package io.millrace.feature.holds;

import io.millrace.log.RetentionHold.OffsetRange;
import java.util.List;

/**
 * Decides which of a partition's expired segments are kept, in one tier. Pure. One thread calls {@link #release}, and any
 * thread may read its result.
 */
final class HeldSegments {
    /** The time for which a hold is near its size limit before it gives way, so that the alert comes first even after a burst. */
    static final long GRACE_MS = 20_000;

    private static final double NEAR_LIMIT = 0.8;
    private static final long NEVER = Long.MAX_VALUE;

    private volatile List<OffsetRange> segments = List.of();
    private long nearLimitSinceMs = NEVER;

    /**
     * How many segments may be deleted, counting from the oldest.
     *
     * @param unfinished those of them that the hold had to give up
     */
    record Released(int count, List<OffsetRange> unfinished) {}

    static boolean isNearLimit(long heldBytes, long maxBytes) {
        return heldBytes >= maxBytes * NEAR_LIMIT;
    }

    /** Releases the segments that end at or before {@code finishedOffset}, and then the oldest others until the rest fit. */
    Released release(List<OffsetRange> expired, long finishedOffset, long maxBytes, long nowMs) {
        int finished = (int) expired.stream()
                .takeWhile(segment -> segment.endOffset() <= finishedOffset)
                .count();
        long heldBytes = bytesAfter(expired, finishedOffset);
        nearLimitSinceMs = isNearLimit(heldBytes, maxBytes) ? Math.min(nearLimitSinceMs, nowMs) : NEVER;
        long limitBytes = nearLimitSinceMs <= nowMs - GRACE_MS ? maxBytes : Long.MAX_VALUE;
        int count = finished;
        while (heldBytes > limitBytes) {
            heldBytes -= expired.get(count++).sizeBytes();
        }
        segments = List.copyOf(expired.subList(count, expired.size()));
        return new Released(count, List.copyOf(expired.subList(finished, count)));
    }

    /** Returns the size of the kept segments that have records at or after an offset. */
    long bytesAfter(long offset) {
        return bytesAfter(segments, offset);
    }

    private static long bytesAfter(List<OffsetRange> segments, long offset) {
        return segments.stream()
                .filter(segment -> segment.endOffset() > offset)
                .mapToLong(OffsetRange::sizeBytes)
                .sum();
    }
}
