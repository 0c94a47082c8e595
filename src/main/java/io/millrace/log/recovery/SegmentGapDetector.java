package io.millrace.log.recovery;

import io.millrace.log.LogEnvironment;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;

/**
 * Detects offset gaps between the segments of a log, as left by a deleted or truncated file.
 *
 * <p>Confined to the loading worker. It reads only the tail of each sealed segment and closes the files again, so that
 * a broker with many segments starts quickly and keeps none open.
 */
final class SegmentGapDetector {
    private static final int INDEX_ENTRY_BYTES = 8;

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
            OptionalLong end = endOf(segment);
            if (end.isEmpty() || end.getAsLong() < due) {
                return OptionalLong.of(end.orElse(segment.baseOffset()));
            }
        }
        return OptionalLong.empty();
    }

    /** Returns the offset after the last batch, or empty if the tail does not parse as batches. */
    private OptionalLong endOf(LogSegment segment) throws IOException {
        SegmentFile records = new SegmentFile(
                environment.opener(),
                segment.records().path(),
                segment.records().sizeBytes());
        try {
            long end = segment.baseOffset();
            BatchCursor cursor = new BatchCursor(records, lastIndexedPosition(segment), records.sizeBytes(), window);
            while (cursor.next()) {
                end = cursor.batch().nextOffset();
            }
            return cursor.corruption() == null ? OptionalLong.of(end) : OptionalLong.empty();
        } finally {
            records.release();
        }
    }

    /** Returns the position in the last entry of the offset index, or 0 if there is no usable entry. */
    private static int lastIndexedPosition(LogSegment segment) throws IOException {
        Path file = segment.indexes().paths().get(0);
        if (!Files.exists(file)) {
            return 0;
        }
        try (FileChannel index = FileChannel.open(file, StandardOpenOption.READ)) {
            long entries = index.size() / INDEX_ENTRY_BYTES;
            ByteBuffer entry = ByteBuffer.allocate(INDEX_ENTRY_BYTES);
            if (entries == 0 || index.read(entry, (entries - 1) * INDEX_ENTRY_BYTES) < INDEX_ENTRY_BYTES) {
                return 0;
            }
            int position = entry.getInt(Integer.BYTES);
            return position > 0 && position < segment.records().sizeBytes() ? position : 0;
        }
    }
}
