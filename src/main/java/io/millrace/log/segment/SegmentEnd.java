package io.millrace.log.segment;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;

/**
 * The last batch of a segment, found by reading the batch headers after its last index entry. Immutable.
 *
 * @param endOffset the offset after the last batch, or the base offset if there is none
 * @param lastEpoch -1 if there is no batch
 * @param intact whether the file ends with that batch
 */
public record SegmentEnd(
        long baseOffset, long endOffset, int lastEpoch, int lastPosition, int lastCrc, boolean intact) {
    private static final int INDEX_ENTRY_BYTES = 8;

    /** Leaves no file open. */
    public static SegmentEnd read(FileOpener opener, Path file, int sizeBytes, ByteBuffer window) throws IOException {
        long base = LogFiles.offsetOf(file.getFileName().toString()).orElseThrow();
        Path index = LogFiles.of(FileReplacement.directoryOf(file), base, LogFiles.OFFSET_INDEX);
        SegmentFile records = new SegmentFile(opener, file, sizeBytes);
        try {
            long end = base;
            int epoch = -1;
            int position = 0;
            int crc = 0;
            BatchCursor cursor = new BatchCursor(records, lastIndexedPosition(index, sizeBytes), sizeBytes, window);
            while (cursor.next()) {
                end = cursor.batch().nextOffset();
                epoch = cursor.batch().leaderEpoch();
                position = cursor.position();
                crc = cursor.batch().crc();
            }
            return new SegmentEnd(base, end, epoch, position, crc, cursor.corruption() == null);
        } finally {
            records.release();
        }
    }

    /** Returns whether the last batch, if there is one, is between this segment's base offset and that of the next. */
    public boolean fitsBefore(long nextBaseOffset) {
        return lastEpoch < 0 || (endOffset > baseOffset && endOffset <= nextBaseOffset);
    }

    /** Returns the first missing offset if the next segment starts at this offset; empty if the two are contiguous. */
    public OptionalLong firstMissingBefore(long nextBaseOffset) {
        if (!intact || !fitsBefore(nextBaseOffset)) {
            return OptionalLong.of(baseOffset);
        }
        return endOffset < nextBaseOffset ? OptionalLong.of(endOffset) : OptionalLong.empty();
    }

    /** Returns the position in the last entry of the offset index, or 0 if there is no usable entry. */
    private static int lastIndexedPosition(Path file, int sizeBytes) throws IOException {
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
            return position > 0 && position < sizeBytes ? position : 0;
        }
    }
}
