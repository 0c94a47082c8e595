package io.millrace.metadata.log;

import io.millrace.common.file.PortableFiles;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * The snapshot at the start of a metadata log file. It is written in full and then renamed into place, so an invalid
 * snapshot always means corruption, never a torn write.
 *
 * <pre>
 * magic  8 bytes
 * end    long  position after the snapshot's last frame
 * crc    int   CRC32C of both
 * frames
 * </pre>
 */
final class MetadataLogSnapshot {
    static final int HEADER_BYTES = 20;

    private static final byte[] MAGIC = {'M', 'R', 'M', 'E', 'T', 'A', 0, 1};
    private static final int CHECKED_BYTES = 16;
    private static final int CHANGES_PER_FRAME = 1_000;

    private MetadataLogSnapshot() {}

    /** Returns the end position of the file's snapshot; empty if the file does not start with one. */
    static OptionalLong endOf(byte[] file) {
        if (file.length < HEADER_BYTES
                || !ByteBuffer.wrap(file, 0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC))) {
            return OptionalLong.empty();
        }
        ByteBuffer header = ByteBuffer.wrap(file, MAGIC.length, HEADER_BYTES - MAGIC.length);
        long end = header.getLong();
        return header.getInt() == crcOf(file) ? OptionalLong.of(end) : OptionalLong.empty();
    }

    /**
     * Writes a file that contains only a snapshot, fsyncs it, and renames it to {@code path}. The caller must fsync the
     * directory.
     *
     * @return the file, open for appending
     */
    static FileChannel write(Path path, MetadataLogState logState, long votedTerm) throws IOException {
        List<ByteBuffer> frames = encode(logState, votedTerm);
        Path beside = path.resolveSibling(path.getFileName() + ".tmp");
        FileChannel channel = FileChannel.open(
                beside,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        try {
            OwnerOnlyPermissions.restrict(beside);
            long position = 0;
            for (ByteBuffer frame : frames) {
                int frameBytes = frame.remaining();
                writeFully(channel, frame, position);
                position += frameBytes;
            }
            channel.force(true);
            PortableFiles.move(beside, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
        return channel;
    }

    /** Returns the header and the frames. */
    static List<ByteBuffer> encode(MetadataLogState logState, long votedTerm) throws IOException {
        List<ByteBuffer> frames = new ArrayList<>();
        long end = HEADER_BYTES;
        List<MetadataChange> changes = logState.state().toChanges();
        for (int from = 0; from < changes.size(); from += CHANGES_PER_FRAME) {
            List<MetadataChange> part = changes.subList(from, Math.min(changes.size(), from + CHANGES_PER_FRAME));
            ByteBuffer frame = new MetadataLogFrame.Snapshot(logState.last().version(), part).encode();
            end += frame.remaining();
            frames.add(frame);
        }
        if (logState.last().term() > 0 || votedTerm > 0) {
            ByteBuffer frame = new MetadataLogFrame.Summary(logState.last(), logState.voters(), votedTerm).encode();
            end += frame.remaining();
            frames.add(frame);
        }
        frames.add(0, header(end));
        return frames;
    }

    static void writeFully(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            at += channel.write(bytes, at);
        }
    }

    private static ByteBuffer header(long end) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).putLong(end);
        return header.putInt(crcOf(header.array())).flip();
    }

    private static int crcOf(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, CHECKED_BYTES);
        return (int) crc.getValue();
    }
}
