package io.millrace.log.wal;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The format of a WAL file, version 1. The header fills the first page, and each frame starts on a page boundary. Stateless.
 *
 * <pre>
 * header:  crc 4, version 4, generation 8, nonce 8
 * frame:   crc 4, size 4, nonce 8, sequence 8, entries
 * append:  type 1 (1), topic length 2, topic, partition 4, topic ID 16, segment base offset 8, position 4, size 4, batches
 * revoke:  type 1 (2), topic length 2, topic, partition 4
 * </pre>
 *
 * <p>A CRC32C covers everything after it. Generations order the files, and sequence numbers are consecutive across them. A file gets a
 * new random nonce when it is reused, so that neither an old frame nor a record that imitates a frame is valid.
 */
final class WalFormat {
    static final int PAGE_BYTES = 4096;
    static final int MAX_FRAME_BYTES = 1 << 20;
    static final int FRAME_HEADER_BYTES = 24;
    static final int FRAME_SIZE_AT = 4;
    static final int FRAME_NONCE_AT = 8;
    static final int FRAME_SEQUENCE_AT = 16;
    static final byte APPEND = 1;
    static final byte REVOKE = 2;

    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 24;
    /** Overwrites the rest of a frame's last page, where the buffer still holds older records. */
    private static final byte[] PADDING = new byte[PAGE_BYTES];

    private WalFormat() {}

    record Header(long generation, long nonce) {}

    static int roundUpToPage(int sizeBytes) {
        return (sizeBytes + PAGE_BYTES - 1) & -PAGE_BYTES;
    }

    /** Allocates a zeroed buffer for direct I/O. */
    static ByteBuffer allocate(int sizeBytes) {
        return ByteBuffer.allocateDirect(sizeBytes + PAGE_BYTES).alignedSlice(PAGE_BYTES);
    }

    static void putHeader(ByteBuffer page, Header header) {
        page.putInt(4, VERSION).putLong(8, header.generation()).putLong(16, header.nonce());
        page.putInt(0, checksum(page, HEADER_BYTES));
    }

    /** Returns empty if the file's creation was interrupted. The header is within one sector, so it cannot be torn. */
    static Optional<Header> readHeader(ByteBuffer page, Path file) throws IOException {
        if (page.limit() < HEADER_BYTES || page.getLong(0) == 0) {
            return Optional.empty();
        }
        if (page.getInt(0) != checksum(page, HEADER_BYTES)) {
            throw new CorruptWalException(file, "the checksum of its header does not match");
        }
        if (page.getInt(4) != VERSION) {
            throw new IOException(file + " has format version " + page.getInt(4)
                    + "; start the Millrace version that wrote it, and stop it cleanly");
        }
        return Optional.of(new Header(page.getLong(8), page.getLong(16)));
    }

    /** Completes the frame that ends at the buffer's position, and prepares the buffer for writing whole pages. */
    static void finishFrame(ByteBuffer frame, long nonce, long sequence) {
        int sizeBytes = frame.position();
        frame.putInt(FRAME_SIZE_AT, sizeBytes).putLong(FRAME_NONCE_AT, nonce).putLong(FRAME_SEQUENCE_AT, sequence);
        frame.putInt(0, checksum(frame, sizeBytes));
        int paddedBytes = roundUpToPage(sizeBytes);
        frame.limit(paddedBytes).put(PADDING, 0, paddedBytes - sizeBytes).position(0);
    }

    static int checksum(ByteBuffer bytes, int sizeBytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(4, sizeBytes - 4));
        return (int) crc.getValue();
    }

    /** Encodes the fields of an append up to the position, which are the same for all appends to a segment. */
    static byte[] appendPrefix(TopicPartition partition, TopicId topicId, long baseOffset) {
        return entry(APPEND, partition, 24)
                .putLong(topicId.mostSignificantBits())
                .putLong(topicId.leastSignificantBits())
                .putLong(baseOffset)
                .array();
    }

    static byte[] revoke(TopicPartition partition) {
        return entry(REVOKE, partition, 0).array();
    }

    private static ByteBuffer entry(byte type, TopicPartition partition, int moreBytes) {
        byte[] topic = partition.topic().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(7 + topic.length + moreBytes)
                .put(type)
                .putShort((short) topic.length)
                .put(topic)
                .putInt(partition.partition());
    }

    static TopicPartition readPartition(ByteBuffer entry) {
        byte[] topic = new byte[entry.getShort()];
        entry.get(topic);
        return new TopicPartition(new String(topic, StandardCharsets.UTF_8), entry.getInt());
    }
}
