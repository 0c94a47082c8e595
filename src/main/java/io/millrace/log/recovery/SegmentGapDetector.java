package io.millrace.log.recovery;

import io.millrace.log.LogEnvironment;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/**
 * Detects offset gaps between the segments of a log, as left by a deleted or truncated file.
 *
 * <p>Confined to the loading worker. It reads only the tail of each sealed segment and closes the files again, so that
 * a broker with many segments starts quickly and keeps none open.
 */
final class SegmentGapDetector {

    private final LogEnvironment environment;
    private final ByteBuffer window;

    SegmentGapDetector(LogEnvironment environment, ByteBuffer window) {
        this.environment = environment;
        this.window = window;
    }

    /**
     * Returns the first offset that is missing between two segments, or empty if they are contiguous. In a compacted
     * log a gap is not necessarily a fault.
     *
     * @param segments in offset order, none of them in use
     * @param upTo segments that start after this offset are not checked
     */
    OptionalLong firstMissing(List<LogSegment> segments, long upTo) throws IOException {
        for (int i = 0; i + 1 < segments.size(); i++) {
            LogSegment segment = segments.get(i);
            long due = segments.get(i + 1).baseOffset();
            if (due > upTo) {
                break;
            }
            OptionalLong missing = SegmentEnd.read(
                            environment.opener(),
                            segment.records().path(),
                            segment.records().sizeBytes(),
                            window)
                    .firstMissingBefore(due);
            if (missing.isPresent()) {
                return missing;
            }
        }
        return OptionalLong.empty();
    }
}
