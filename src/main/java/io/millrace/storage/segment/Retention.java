package io.millrace.storage.segment;

import io.millrace.config.TopicConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * How many of a log's oldest segments may go, by log start offset, time and size. Pure: decides, deletes nothing.
 */
public final class Retention {
    private Retention() {}

    /**
     * Counts the leading segments to delete; it may be all of them, then the caller rolls first.
     *
     * @param highWatermark only segments wholly below it go
     * @param copiedEnd of a topic that is copied to the object store only segments wholly below it go, but for those that were deleted on
     *     demand
     */
    public static int expired(
            List<LogSegment> segments,
            long totalBytes,
            TopicConfig config,
            long logStartOffset,
            long logEndOffset,
            long highWatermark,
            long copiedEnd,
            long nowMs)
            throws IOException {
        long keptBytes = config.tier().localRetentionBytes(config);
        long excessBytes = config.cleanupDelete() && keptBytes >= 0 ? totalBytes - keptBytes : 0;
        int count = 0;
        for (LogSegment segment : segments) {
            boolean last = count == segments.size() - 1;
            long endOffset = last ? logEndOffset : segments.get(count + 1).baseOffset();
            int sizeBytes = segment.records().sizeBytes();
            if (endOffset > highWatermark || (last && sizeBytes == 0)) {
                return count;
            }
            boolean belowStart = endOffset <= logStartOffset;
            boolean tooMuch = excessBytes >= sizeBytes && excessBytes > 0;
            boolean elsewhere = !config.tier().enabled() || endOffset <= copiedEnd;
            if (!belowStart && !(elsewhere && (tooMuch || isOld(segment, config, nowMs)))) {
                return count;
            }
            excessBytes -= sizeBytes;
            count++;
        }
        return count;
    }

    /** End of the leading full segments that are old enough to be copied to the object store, or have enough behind them. */
    public static long copyDueEnd(List<LogSegment> segments, TopicConfig config, long nowMs) throws IOException {
        long afterMs = config.tier().copyAfterMs(config);
        long afterBytes = config.tier().copyAfterBytes(config);
        long behindBytes = segments.stream()
                .mapToLong(segment -> segment.records().sizeBytes())
                .sum();
        for (LogSegment segment : segments.subList(0, segments.size() - 1)) {
            behindBytes -= segment.records().sizeBytes();
            boolean old = afterMs >= 0 && nowMs - newestMs(segment, config) >= afterMs;
            boolean far = afterBytes >= 0 && behindBytes >= afterBytes;
            if (!old && !far) {
                return segment.baseOffset();
            }
        }
        return segments.get(segments.size() - 1).baseOffset();
    }

    /** Whether a segment is over the age at which it goes from the disk. */
    public static boolean isOld(LogSegment segment, TopicConfig config, long nowMs) throws IOException {
        long keptMs = config.tier().localRetentionMs(config);
        return config.cleanupDelete() && keptMs >= 0 && nowMs - newestMs(segment, config) > keptMs;
    }

    /**
     * The time that a segment's age is counted from. Where tiered storage keeps the records, that is its last write at the latest, so that a
     * record with a future timestamp does not hold this segment and all later ones on the disk.
     */
    private static long newestMs(LogSegment segment, TopicConfig config) throws IOException {
        long largestMs = segment.largestTimestampMs();
        return config.tier().enabled() && !config.tier().copyDisabled()
                ? Math.min(
                        largestMs,
                        Files.getLastModifiedTime(segment.records().path()).toMillis())
                : largestMs;
    }
}
