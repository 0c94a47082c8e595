package io.millrace.common.config;

/**
 * Unless the user has chosen the segment size, a segment spans at most a quarter of each retention limit, so that expired records soon
 * leave the disk. Pure.
 */
public final class SegmentLimits {
    private static final int SEGMENTS_PER_LIMIT = 4;
    private static final int MIN_SEGMENT_BYTES = 1 << 20;

    private SegmentLimits() {}

    /** Returns the size of a full segment. */
    public static int maxBytes(TopicConfig config) {
        long limitBytes = config.tier().localRetentionBytes(config);
        return limitBytes >= 0 && followRetention(config)
                ? (int) Math.min(config.segmentBytes(), Math.max(MIN_SEGMENT_BYTES, limitBytes / SEGMENTS_PER_LIMIT))
                : config.segmentBytes();
    }

    /** Returns the age of its first record at which retention rolls a segment. */
    public static long maxAgeMs(TopicConfig config) {
        return config.retentionMs() >= 0 && followRetention(config)
                ? config.retentionMs() / SEGMENTS_PER_LIMIT
                : Long.MAX_VALUE;
    }

    private static boolean followRetention(TopicConfig config) {
        return config.cleanupDelete() && !config.hasChosenSegmentSize();
    }
}
