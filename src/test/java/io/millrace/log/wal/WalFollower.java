package io.millrace.log.wal;

import static io.millrace.log.wal.WalFormat.FRAME_HEADER_BYTES;
import static io.millrace.log.wal.WalFormat.MAX_FRAME_BYTES;
import static io.millrace.log.wal.WalFormat.PAGE_BYTES;

import io.millrace.common.TopicPartition;
import io.millrace.common.file.DirectIo;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the WAL of a running broker, whose newest batches are not in their segments yet. Uses direct I/O like the broker, so that it
 * leaves no stale page for a replay. Confined to one thread.
 */
public final class WalFollower {
    /** A write sets the modification time when it starts, so a file is read for this long afterwards. */
    private static final long MAX_WRITE_MS = 1000;

    private static final int READ_AHEAD_BYTES = 64 << 10;

    private final Path logDir;
    private final ByteBuffer buffer = WalFormat.allocate(MAX_FRAME_BYTES);
    private final Map<Path, Cursor> cursors = new HashMap<>();
    private long polledMs = System.currentTimeMillis();

    /** Takes a batch, which is valid only during the call. */
    @FunctionalInterface
    public interface BatchConsumer {
        void accept(TopicPartition partition, RecordBatch batch) throws IOException;
    }

    private record Cursor(long nonce, long position) {}

    public WalFollower(Path logDir) {
        this.logDir = logDir;
    }

    /** Passes on the new batches of the files that were written recently. Batches of different files can be out of order. */
    public void poll(BatchConsumer consumer) throws IOException {
        long sinceMs = polledMs - MAX_WRITE_MS;
        polledMs = System.currentTimeMillis();
        for (Path file : WalFile.list(logDir)) {
            try {
                if (Files.getLastModifiedTime(file).toMillis() >= sinceMs) {
                    poll(file, consumer);
                }
            } catch (NoSuchFileException deleted) {
                cursors.remove(file); // Its batches are in the segments.
            }
        }
    }

    private void poll(Path file, BatchConsumer consumer) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, DirectIo.OPTION)) {
            Optional<WalFormat.Header> header = WalFormat.readHeader(read(channel, 0, PAGE_BYTES), file);
            if (header.isEmpty()) {
                return;
            }
            long nonce = header.get().nonce();
            Cursor cursor = cursors.get(file);
            long position = cursor != null && cursor.nonce() == nonce ? cursor.position() : PAGE_BYTES;
            cursors.put(file, new Cursor(nonce, readFrames(channel, position, nonce, consumer)));
        }
    }

    /** Returns the position after the last complete frame. */
    private long readFrames(FileChannel channel, long from, long nonce, BatchConsumer consumer) throws IOException {
        long position = from;
        ByteBuffer pages = read(channel, position, READ_AHEAD_BYTES);
        while (pages.limit() >= PAGE_BYTES && pages.getLong(WalFormat.FRAME_NONCE_AT) == nonce) {
            int sizeBytes = pages.getInt(WalFormat.FRAME_SIZE_AT);
            int paddedBytes = WalFormat.roundUpToPage(sizeBytes);
            if (paddedBytes > pages.limit()) {
                pages = read(channel, position, Math.max(paddedBytes, READ_AHEAD_BYTES));
            }
            if (paddedBytes > pages.limit() || pages.getInt(0) != WalFormat.checksum(pages, sizeBytes)) {
                break; // The frame is being written.
            }
            readEntries(pages.slice(FRAME_HEADER_BYTES, sizeBytes - FRAME_HEADER_BYTES), consumer);
            position += paddedBytes;
            pages = paddedBytes < pages.limit()
                    ? pages.slice(paddedBytes, pages.limit() - paddedBytes)
                    : read(channel, position, READ_AHEAD_BYTES);
        }
        return position;
    }

    private static void readEntries(ByteBuffer entries, BatchConsumer consumer) throws IOException {
        RecordBatch batch = new RecordBatch();
        while (entries.hasRemaining()) {
            byte type = entries.get();
            TopicPartition partition = WalFormat.readPartition(entries);
            if (type == WalFormat.APPEND) {
                // Skips the topic ID, the segment's base offset and the position.
                entries.position(entries.position() + 3 * Long.BYTES + Integer.BYTES);
                int sizeBytes = entries.getInt();
                int end = entries.position() + sizeBytes;
                for (int at = entries.position(); at < end; at += batch.sizeBytes()) {
                    consumer.accept(partition, batch.wrap(entries, at));
                }
                entries.position(end);
            }
        }
    }

    private ByteBuffer read(FileChannel channel, long position, int sizeBytes) throws IOException {
        channel.read(buffer.clear().limit(sizeBytes), position);
        return buffer.flip();
    }
}
