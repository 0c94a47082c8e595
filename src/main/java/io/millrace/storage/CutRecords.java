package io.millrace.storage;

import io.millrace.common.FileReasons;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.record.TornEnd;
import io.millrace.storage.segment.SegmentFile;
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
final class CutRecords {
    private static final Logger LOG = LoggerFactory.getLogger(CutRecords.class);

    /** How far past the corruption to search for a valid batch. */
    private static final int SEARCH_BYTES = 16 << 20;

    private static final int PIECE_BYTES = 1 << 16;

    private CutRecords() {}

    /**
     * Copies the rest of a file, from the first valid batch after {@code position}, to a sibling file. Does nothing if
     * there is no such batch. Startup continues if the copy cannot be written.
     *
     * @param offset the offset of the corrupt batch
     */
    static void keep(TopicPartition partition, SegmentFile records, int position, long offset) throws IOException {
        ByteBuffer behind = ByteBuffer.allocate(Math.min(SEARCH_BYTES, records.sizeBytes() - position));
        records.readFully(behind, position);
        OptionalInt sound = TornEnd.positionBehind(behind.flip(), 0, offset);
        if (sound.isEmpty()) {
            return;
        }
        int from = sound.getAsInt();
        long first = behind.getLong(from);
        Path copy = records.path().resolveSibling("%020d.cut".formatted(first));
        String kept;
        try {
            copy(records, position + from, copy);
            kept = "The sound ones from offset " + first + " on are kept in " + copy
                    + ", which millrace dump-log reads; delete it when you need it no more";
        } catch (IOException failed) {
            kept = "A copy of the sound ones from offset " + first + " on could not be kept: " + FileReasons.of(failed);
        }
        LOG.error(
                "{}: the disk has damaged the batch at offset {}, and the log ends there now. What is cut off may have been acknowledged:"
                        + " it is copied again from another replica, or lost where there is none. {}",
                partition,
                offset,
                kept);
    }

    private static void copy(SegmentFile records, int from, Path to) throws IOException {
        try (FileChannel copy = records.opener()
                .open(to, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
            for (int at = from; at < records.sizeBytes(); at += piece.limit()) {
                records.readFully(piece.clear().limit(Math.min(PIECE_BYTES, records.sizeBytes() - at)), at);
                piece.flip();
                while (piece.hasRemaining()) {
                    copy.write(piece, (long) at - from + piece.position());
                }
            }
            copy.force(true);
        }
        FileReplacement.force(
                Objects.requireNonNull(to.getParent())); // Must be durable before the originals are truncated.
    }
}
