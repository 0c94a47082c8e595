package io.millrace.log.wal;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FileWrites;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code millrace-wal.manifest}, version 1, which lists the files of a WAL and how far each was durable. The sequence numbers
 * of frames cannot show that the oldest or the newest ones are gone. Stateless.
 *
 * <pre>
 * file:   zeros 8, crc 4, version 4, entries
 * entry:  number of the file 4, generation 8, nonce 8, position of the last frame 4
 * </pre>
 *
 * <p>It is overwritten in the background without an fsync, and deleted before any file that it lists. It may therefore be behind the files or
 * invalid, but never ahead of them. Earlier versions take it for a WAL file that was never used, and so also delete it first.
 */
final class WalManifest {
    static final String FILE_NAME = WalFile.PREFIX + "manifest";

    private static final int VERSION = 1;
    private static final int CRC_AT = 8;
    private static final int HEADER_BYTES = 16;
    private static final int ENTRY_BYTES = 24;

    private WalManifest() {}

    /** @param lastFrameAt the position of the last frame that was fsynced with this header, or 0 */
    record Entry(int number, WalFormat.Header header, int lastFrameAt) {}

    /** The files of a WAL only become more, so the new content covers the old. */
    static void write(Path directory, List<Entry> entries) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + entries.size() * ENTRY_BYTES);
        bytes.position(CRC_AT).putInt(0).putInt(VERSION);
        for (Entry entry : entries) {
            bytes.putInt(entry.number())
                    .putLong(entry.header().generation())
                    .putLong(entry.header().nonce())
                    .putInt(entry.lastFrameAt());
        }
        bytes.flip().putInt(CRC_AT, checksum(bytes));
        Path file = directory.resolve(FILE_NAME);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            FileWrites.writeFully(channel, file, bytes, 0);
        }
    }

    /** Returns the first listed file that is missing or lacks frames that it had. Reads one frame of each. */
    static Optional<Path> findLoss(Path directory) throws IOException {
        for (Entry entry : read(directory.resolve(FILE_NAME))) {
            Path file = directory.resolve(WalFile.PREFIX + entry.number());
            if (!isComplete(file, entry)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /** A file gets a later generation only when its frames are no longer needed. */
    private static boolean isComplete(Path file, Entry listed) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(WalFormat.MAX_FRAME_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            WalFormat.Header found = WalReader.readHeader(buffer, channel, file).orElse(null);
            if (listed.header().equals(found)) {
                return listed.lastFrameAt() == 0
                        || WalReader.readFrame(
                                buffer,
                                channel,
                                listed.lastFrameAt(),
                                listed.header().nonce());
            }
            return found != null && found.generation() > listed.header().generation();
        } catch (NoSuchFileException | CorruptWalException lost) {
            return false;
        }
    }

    private static List<Entry> read(Path file) throws IOException {
        ByteBuffer bytes;
        try {
            bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        } catch (NoSuchFileException absent) {
            return new ArrayList<>();
        }
        List<Entry> entries = new ArrayList<>();
        if (bytes.limit() >= HEADER_BYTES
                && bytes.position(CRC_AT).getInt() == checksum(bytes)
                && bytes.getInt() == VERSION) {
            while (bytes.remaining() >= ENTRY_BYTES) {
                entries.add(new Entry(
                        bytes.getInt(), new WalFormat.Header(bytes.getLong(), bytes.getLong()), bytes.getInt()));
            }
        }
        return entries;
    }

    private static int checksum(ByteBuffer file) {
        return WalFormat.checksum(file.slice(CRC_AT, file.limit() - CRC_AT), file.limit() - CRC_AT);
    }

    static void delete(Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        if (Files.exists(file)) {
            RecordDestruction.delete(file, WalFile.FSYNCED_IN_SEGMENTS);
            FileReplacement.fsync(directory);
        }
    }
}
