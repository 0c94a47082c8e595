package io.millrace.log.file;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records whether offset gaps are legitimate in a log, because it is or was compacted, or was replicated from a
 * compacted log. The flag is a file in the log's directory, which Kafka ignores. Without it, a gap is corruption. The
 * file is empty until it holds a {@link #tombstoneWatermark}. Owned by the partition's context, and before that by the
 * loading worker.
 */
public final class OffsetGapMarker {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetGapMarker.class);

    public static final String FILE_NAME = "millrace.gaps";

    private final Path directory;
    private boolean gapsAllowed;
    private volatile long tombstoneWatermark;

    public OffsetGapMarker(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        this.directory = directory;
        this.gapsAllowed = Files.exists(file);
        this.tombstoneWatermark = gapsAllowed ? readWatermark(file) : 0;
    }

    public boolean gapsAllowed() {
        return gapsAllowed;
    }

    /** Durably sets the flag. Must be called before a gap is created. */
    public void allowGaps() throws IOException {
        if (!gapsAllowed) {
            Path file = directory.resolve(FILE_NAME);
            Files.write(file, new byte[0]);
            FileReplacement.fsync(directory);
            gapsAllowed = true;
        }
    }

    /** Returns the offset below which expired tombstones and transaction markers may be missing, or 0. Any thread. */
    public long tombstoneWatermark() {
        return tombstoneWatermark;
    }

    /** Durably changes the watermark. Writes nothing if it is unchanged. */
    public void setTombstoneWatermark(long offset) throws IOException {
        if (offset != tombstoneWatermark) {
            CheckpointFile.writeLines(directory.resolve(FILE_NAME), entriesOf(offset));
            gapsAllowed = true;
            tombstoneWatermark = offset;
        }
    }

    /** Returns the content of a file with this watermark. */
    public static ByteBuffer encode(long watermark) {
        return CheckpointFile.encodeLines(entriesOf(watermark));
    }

    /** Has a checksum, because a watermark that is too high would make in-sync followers discard their logs. */
    private static List<String> entriesOf(long watermark) {
        String offset = Long.toString(watermark);
        CRC32C crc = new CRC32C();
        crc.update(offset.getBytes(StandardCharsets.US_ASCII));
        return List.of(offset, Long.toHexString(crc.getValue()));
    }

    private static long readWatermark(Path file) {
        try {
            List<String> entries = Files.size(file) == 0 ? List.of() : CheckpointFile.readLines(file);
            if (entries.isEmpty()) {
                return 0;
            }
            long offset = Long.parseLong(entries.get(0));
            if (!entries.equals(entriesOf(offset))) {
                throw new CheckpointFile.MalformedException("the checksum does not match");
            }
            return offset;
        } catch (IOException | NumberFormatException unreadable) {
            LOG.warn(
                    "Cannot read {}: {}. Until compaction rewrites it, a replica that resumes an incomplete copy from"
                            + " this broker may miss tombstones",
                    file,
                    unreadable.toString());
            return 0;
        }
    }
}
