package io.millrace.log.salvage;

import io.millrace.common.FileErrorMessages;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.record.TornWriteDetector;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the valid records that recovery truncates along with a corrupt batch. They may have been acknowledged, and this
 * may be their only replica. Stateless.
 */
public final class RecordSalvager {
    private static final Logger LOG = LoggerFactory.getLogger(RecordSalvager.class);

    /** How far past the corruption to search for a valid batch. */
    private static final int SEARCH_BYTES = 16 << 20;

    private static final int CHUNK_BYTES = 1 << 16;

    private RecordSalvager() {}

    /**
     * Copies the rest of a file, from the first valid batch after {@code position}, to a sibling file. Does nothing if
     * there is no such batch. Startup continues if the copy cannot be written.
     *
     * @param offset the offset of the corrupt batch
     */
    public static void salvage(TopicPartition partition, SegmentFile records, int position, long offset)
            throws IOException {
        ByteBuffer behind = ByteBuffer.allocate(Math.min(SEARCH_BYTES, records.sizeBytes() - position));
        records.readFully(behind, position);
        OptionalInt sound = TornWriteDetector.nextValidPosition(behind.flip(), 0, offset);
        if (sound.isEmpty()) {
            return;
        }
        int from = sound.getAsInt();
        long first = behind.getLong(from);
        Path copy = records.path().resolveSibling("%020d.cut".formatted(first));
        String kept;
        try {
            copy(records, position + from, copy);
            kept = "The valid records starting at offset " + first + " were saved to " + copy
                    + ". Read the file with 'millrace dump-log', and delete it when it is no longer needed";
        } catch (IOException failed) {
            kept = "Failed to save the valid records starting at offset " + first + ": "
                    + FileErrorMessages.describe(failed);
        }
        LOG.error(
                "{}: the batch at offset {} is corrupt on disk, and the log was truncated to that offset. The"
                        + " truncated records may have been acknowledged. They are fetched again from another replica,"
                        + " or are lost if there is none. {}",
                partition,
                offset,
                kept);
    }

    private static void copy(SegmentFile records, int from, Path to) throws IOException {
        try (FileChannel copy = records.opener()
                .open(to, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer piece = ByteBuffer.allocate(CHUNK_BYTES);
            for (int at = from; at < records.sizeBytes(); at += piece.limit()) {
                records.readFully(piece.clear().limit(Math.min(CHUNK_BYTES, records.sizeBytes() - at)), at);
                piece.flip();
                while (piece.hasRemaining()) {
                    copy.write(piece, (long) at - from + piece.position());
                }
            }
            copy.force(true);
        }
        FileReplacement.fsync(
                Objects.requireNonNull(to.getParent())); // Must be durable before the originals are truncated.
    }
}
