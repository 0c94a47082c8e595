package io.millrace.log.segment;

import io.millrace.common.TopicId;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.segment.SegmentSummary.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@link LogFiles#SEGMENT_MANIFEST}, version 1, which lists the segments of one log. Immutable.
 *
 * <pre>
 * file:   crc 4, version 4, topic ID 16, partition 4, entries
 * entry:  base offset 8, kind 1, size 4, first crc 4, last position 4, last crc 4,
 *         transaction index size 4, transaction index crc 4, size of the abort markers 4, abort markers
 * </pre>
 *
 * <p>Entries are added without an fsync. A power failure can therefore leave an earlier file, or an invalid one, which counts as absent.
 */
public record SegmentManifestFile(Path directory, TopicId topicId, int partition) {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentManifestFile.class);
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 28;
    private static final int ENTRY_BYTES = 37;

    /** By their number in the file. */
    private static final List<Kind> KINDS = List.of(Kind.ACTIVE, Kind.SEALED, Kind.DAMAGED);

    private Path path() {
        return directory.resolve(LogFiles.SEGMENT_MANIFEST);
    }

    /** Returns the entries in offset order, or none if the file is invalid or belongs to another log. It must exist. */
    public List<SegmentSummary> read() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path()));
        if (bytes.limit() < HEADER_BYTES || bytes.getInt() != checksum(bytes) || bytes.getInt() != VERSION) {
            LOG.info("Ignoring {}, which is incomplete or has another version", path());
            return new ArrayList<>();
        }
        if (!new TopicId(bytes.getLong(), bytes.getLong()).equals(topicId) || bytes.getInt() != partition) {
            LOG.info("Ignoring {}, which was written for another topic ID or partition", path());
            return new ArrayList<>();
        }
        List<SegmentSummary> entries = new ArrayList<>();
        while (bytes.hasRemaining()) {
            entries.add(new SegmentSummary(
                    bytes.getLong(),
                    KINDS.get(bytes.get()),
                    bytes.getInt(),
                    bytes.getInt(),
                    bytes.getInt(),
                    bytes.getInt(),
                    readAborts(bytes)));
        }
        return entries;
    }

    private static SegmentSummary.Aborts readAborts(ByteBuffer bytes) {
        int indexBytes = bytes.getInt();
        int indexCrc = bytes.getInt();
        byte[] markers = new byte[bytes.getInt()];
        bytes.get(markers);
        return indexBytes == 0
                ? SegmentSummary.Aborts.NONE
                : new SegmentSummary.Aborts(indexBytes, indexCrc, ByteBuffer.wrap(markers));
    }

    /**
     * Replaces the file. If that fails, as on a full disk, deletes it, so that it never has outdated entries.
     *
     * @return false if the entries could not be stored
     */
    public boolean write(Collection<SegmentSummary> entries, FileReplacement.Durability durability) throws IOException {
        if (!entries.isEmpty()) {
            try {
                FileReplacement.write(path(), encode(entries), durability);
                return true;
            } catch (IOException failed) {
                LOG.info("Cannot write {}, will retry: {}", path(), failed.toString());
            }
        }
        RecordDestruction.delete(path(), DestructionReason.MARKED);
        return entries.isEmpty();
    }

    private ByteBuffer encode(Collection<SegmentSummary> entries) {
        int entryBytes = entries.stream()
                .mapToInt(entry -> ENTRY_BYTES + entry.aborts().markers().limit())
                .sum();
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + entryBytes)
                .putInt(0)
                .putInt(VERSION)
                .putLong(topicId.mostSignificantBits())
                .putLong(topicId.leastSignificantBits())
                .putInt(partition);
        for (SegmentSummary entry : entries) {
            bytes.putLong(entry.baseOffset())
                    .put((byte) KINDS.indexOf(entry.kind()))
                    .putInt(entry.sizeBytes())
                    .putInt(entry.firstCrc())
                    .putInt(entry.lastPosition())
                    .putInt(entry.lastCrc())
                    .putInt(entry.aborts().indexBytes())
                    .putInt(entry.aborts().indexCrc())
                    .putInt(entry.aborts().markers().limit())
                    .put(entry.aborts().markers().duplicate());
        }
        return bytes.flip().putInt(0, checksum(bytes));
    }

    private static int checksum(ByteBuffer file) {
        CRC32C crc = new CRC32C();
        crc.update(file.slice(Integer.BYTES, file.limit() - Integer.BYTES));
        return (int) crc.getValue();
    }
}
