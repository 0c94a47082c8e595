package io.millrace.log.producer;

import static io.millrace.log.producer.ProducerEntries.ENTRY_BYTES;
import static io.millrace.log.producer.ProducerSnapshot.HEADER_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Streams a file in the {@link ProducerSnapshot} format. The checksum is verified with the last block, not before the first. */
final class SnapshotReader implements ProducerCursor {
    private final Path file;
    private final long expiredUpToMs;
    private final FileChannel channel;
    private final CRC32C crc = new CRC32C();
    private final ProducerEntries entries = new ProducerEntries();
    private final ByteBuffer block;
    private final int expectedCrc;
    private long unreadBytes;

    /** @param expiredUpToMs producers that were last active at or before this time are returned as tombstones */
    SnapshotReader(Path file, long expiredUpToMs) throws IOException {
        this.file = file;
        this.expiredUpToMs = expiredUpToMs;
        this.channel = FileChannel.open(file, StandardOpenOption.READ);
        try {
            unreadBytes = channel.size() - HEADER_BYTES;
            ByteBuffer header = ProducerSnapshot.read(file, channel, ByteBuffer.allocate(HEADER_BYTES), 0);
            short version = header.getShort();
            expectedCrc = header.getInt();
            int count = header.getInt(ProducerSnapshot.COUNT_AT);
            if (version != ProducerSnapshot.VERSION) {
                throw new ProducerSnapshot.CorruptSnapshotException(
                        file + " has version " + version + ", expected " + ProducerSnapshot.VERSION);
            }
            if ((long) count * ENTRY_BYTES != unreadBytes) {
                throw new ProducerSnapshot.CorruptSnapshotException(
                        file + " does not contain the " + count + " entries that it declares");
            }
            crc.update(header);
            block = ByteBuffer.allocate((int) Math.min(unreadBytes, ProducerSnapshot.BLOCK_BYTES));
            readBlock();
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    private void readBlock() throws IOException {
        block.clear().limit((int) Math.min(unreadBytes, block.capacity()));
        ProducerSnapshot.read(file, channel, block, channel.size() - unreadBytes);
        unreadBytes -= block.limit();
        crc.update(block.array(), 0, block.limit());
        if (unreadBytes == 0 && (int) crc.getValue() != expectedCrc) {
            throw new ProducerSnapshot.CorruptSnapshotException(file + " does not match its checksum");
        }
    }

    @Override
    public @Nullable ProducerEntries next() throws IOException {
        entries.clear();
        while (block.hasRemaining() && (entries.isEmpty() || block.getLong(block.position()) == entries.producerId())) {
            entries.add(block, block.position());
            block.position(block.position() + ENTRY_BYTES);
            if (!block.hasRemaining() && unreadBytes > 0) {
                readBlock();
            }
        }
        if (entries.isEmpty()) {
            return null;
        }
        entries.expireUpTo(expiredUpToMs);
        return entries;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
