package io.millrace.log.segment;

import io.millrace.common.config.SegmentLimits;
import io.millrace.common.config.TopicConfig;
import java.io.IOException;

/** Decides when the active segment is rolled by size or age, following Kafka's rules and {@link SegmentLimits}. Pure.
 */
public final class RollPolicy {
    /** A fast producer or a hold must not fill a log that has a small limit with small files. */
    private static final int MAX_SMALL_SEGMENTS = 1_000;

    private RollPolicy() {}

    /**
     * Returns whether appending {@code appendBytes}, up to {@code lastOffset}, requires a new segment.
     *
     * @param maxTimestampMs the largest timestamp to be appended; records without one do not trigger a time-based roll
     */
    public static boolean shouldRoll(
            LogSegments segments, TopicConfig config, int appendBytes, long lastOffset, long maxTimestampMs, long nowMs)
            throws IOException {
        LogSegment active = segments.active();
        int sizeBytes = active.records().sizeBytes();
        if (!fits(active, lastOffset)) {
            return true;
        }
        if (sizeBytes == 0) {
            return false;
        }
        return appendBytes > maxBytes(config, segments.count()) - sizeBytes
                || exceedsMaxAge(active, config, maxTimestampMs, nowMs)
                || active.indexesAreFull();
    }

    /** Returns the size at which the active segment of a log with this many segments is rolled. */
    public static int maxBytes(TopicConfig config, int segmentCount) {
        return segmentCount < MAX_SMALL_SEGMENTS ? SegmentLimits.maxBytes(config) : config.segmentBytes();
    }

    /**
     * Returns whether a round of retention must roll the active segment because of its age. Appends do not check this, because replayed
     * timestamps would then start a segment with each batch.
     */
    public static boolean shouldRollForRetention(LogSegments segments, TopicConfig config, long nowMs) {
        long firstMs = segments.active().firstTimestampMs();
        return segments.count() < MAX_SMALL_SEGMENTS
                && firstMs >= 0
                && nowMs - firstMs > SegmentLimits.maxAgeMs(config);
    }

    /** Returns whether an offset fits in the four-byte relative offset that the indexes store. */
    public static boolean fits(LogSegment segment, long offset) {
        return offset - segment.baseOffset() <= Integer.MAX_VALUE;
    }

    private static boolean exceedsMaxAge(LogSegment active, TopicConfig config, long maxTimestampMs, long nowMs) {
        long firstMs = active.firstTimestampMs();
        // Use record timestamps if present, so that replayed data rolls as it did originally.
        long ageMs = firstMs >= 0 ? maxTimestampMs - firstMs : nowMs - active.createdMs();
        return ageMs > maxAgeMs(config) - jitterMs(active, config);
    }

    /** Returns when a segment is due to roll by age, assuming that its records are as old as its file. */
    public static long rollDeadlineMs(LogSegment active, TopicConfig config) {
        long maxAgeMs = maxAgeMs(config);
        return maxAgeMs > Long.MAX_VALUE - active.createdMs() ? Long.MAX_VALUE : active.createdMs() + maxAgeMs;
    }

    /** Only sealed segments are compacted, so max.compaction.lag.ms bounds how long one may stay active (KIP-354). */
    private static long maxAgeMs(TopicConfig config) {
        return config.cleanupCompact() ? Math.min(config.segmentMs(), config.maxCompactionLagMs()) : config.segmentMs();
    }

    /**
     * Returns whether an idle active segment must roll because its records have exceeded the maximum compaction lag.
     */
    public static boolean shouldRollForCompaction(LogSegment active, TopicConfig config, long nowMs)
            throws IOException {
        return config.cleanupCompact()
                && config.maxCompactionLagMs() < Long.MAX_VALUE
                && active.records().sizeBytes() > 0
                && exceedsMaxAge(active, config, nowMs, nowMs);
    }

    /** Spreads the rolls of logs that were created together. Deterministic for each segment. */
    private static long jitterMs(LogSegment active, TopicConfig config) {
        long boundMs = Math.min(config.segmentJitterMs(), maxAgeMs(config));
        return boundMs <= 0 ? 0 : Integer.toUnsignedLong(active.records().path().hashCode() * 0x9E3779B9) % boundMs;
    }
}
