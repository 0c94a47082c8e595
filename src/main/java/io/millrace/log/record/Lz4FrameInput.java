package io.millrace.log.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHash32;
import org.jspecify.annotations.Nullable;

/**
 * Reads one LZ4 frame of independent blocks. Not thread-safe.
 *
 * <p>The buffer grows with the data. The library's reader allocates twice the block size that a frame declares, which
 * can be 4 MB even for a batch of a few bytes.
 */
final class Lz4FrameInput extends BlockInput {
    static final int CONTENT_SIZE_FLAG = 0x08;

    private static final int MAGIC = 0x184D2204;
    private static final int CONTENT_CHECKSUM_FLAG = 0x04;
    private static final int BLOCK_CHECKSUM_FLAG = 0x10;
    private static final int OPTIONAL_FLAGS = CONTENT_CHECKSUM_FLAG | CONTENT_SIZE_FLAG | BLOCK_CHECKSUM_FLAG;

    /** Version 1, independent blocks and no dictionary. */
    private static final int REQUIRED_FLAGS = 0x60;

    private static final int BLOCK_SIZE_64_KB = 0x40;
    private static final int BLOCK_SIZE_MASK = 0x70;
    private static final int GROWTH_FACTOR = 4;
    private static final LZ4SafeDecompressor DECOMPRESSOR = Lz4Codec.FACTORY.safeDecompressor();
    private static final XXHash32 HASH = Lz4Codec.HASHES.hash32();

    private final ByteBuffer source;
    private final int flags;
    private final int maxBlockBytes;
    private final long declaredBytes;
    private final @Nullable StreamingXXHash32 contentHash;
    private ByteBuffer plain = ByteBuffer.allocate(0);
    private long contentBytes;

    Lz4FrameInput(ByteBuffer frame) throws IOException {
        source = frame.slice().order(ByteOrder.LITTLE_ENDIAN);
        check(need(Integer.BYTES).getInt() == MAGIC, "has the wrong magic number");
        int descriptorAt = source.position();
        flags = need(1).get();
        check((flags & ~OPTIONAL_FLAGS) == REQUIRED_FLAGS, "has linked blocks, a dictionary or an unknown version");
        int blockSize = need(1).get();
        check((blockSize & ~BLOCK_SIZE_MASK) == 0 && blockSize >= BLOCK_SIZE_64_KB, "has an invalid block size");
        maxBlockBytes = 1 << (8 + 2 * (blockSize >> 4));
        declaredBytes = has(CONTENT_SIZE_FLAG) ? need(Long.BYTES).getLong() : 0;
        int hash = HASH.hash(source, descriptorAt, source.position() - descriptorAt, 0);
        check(need(1).get() == (byte) (hash >> 8), "does not match its header checksum");
        contentHash = has(CONTENT_CHECKSUM_FLAG) ? Lz4Codec.HASHES.newStreamingHash32(0) : null;
    }

    @Override
    @Nullable
    ByteBuffer nextBlock() throws IOException {
        int header = need(Integer.BYTES).getInt();
        int sizeBytes = header & Integer.MAX_VALUE; // The highest bit marks an uncompressed block.
        if (sizeBytes == 0) {
            checkEnd();
            return null;
        }
        check(sizeBytes <= maxBlockBytes, "has a block that exceeds its block size");
        int at = need(sizeBytes).position();
        source.position(at + sizeBytes);
        if (has(BLOCK_CHECKSUM_FLAG)) {
            check(
                    need(Integer.BYTES).getInt() == HASH.hash(source, at, sizeBytes, 0),
                    "does not match a block checksum");
        }
        if (header < 0) {
            reserve(sizeBytes);
            plain.put(0, source, at, sizeBytes).limit(sizeBytes);
        } else {
            decompress(at, sizeBytes);
        }
        check(plain.hasRemaining(), "has an empty block"); // Kafka's consumer takes it for the end of the records.
        contentBytes += plain.limit();
        if (contentHash != null) {
            contentHash.update(plain.array(), plain.arrayOffset(), plain.limit());
        }
        return plain;
    }

    /** A block does not declare its decompressed size, and too small a buffer fails as corrupt data does. */
    private void decompress(int at, int sizeBytes) throws IOException {
        reserve(GROWTH_FACTOR * GROWTH_FACTOR * sizeBytes);
        while (true) {
            try {
                plain.limit(DECOMPRESSOR.decompress(source, at, sizeBytes, plain, 0, plain.capacity()));
                return;
            } catch (LZ4Exception | IndexOutOfBoundsException failed) {
                if (plain.capacity() == maxBlockBytes) {
                    throw new IOException("the LZ4 frame has a corrupt block", failed);
                }
                reserve(GROWTH_FACTOR * plain.capacity());
            }
        }
    }

    private void reserve(int sizeBytes) {
        int capacity = Math.min(sizeBytes, maxBlockBytes);
        plain = plain.capacity() < capacity ? ByteBuffer.allocate(capacity) : plain.clear();
    }

    private void checkEnd() throws IOException {
        check(
                contentHash == null || need(Integer.BYTES).getInt() == contentHash.getValue(),
                "does not match its content checksum");
        check(declaredBytes == 0 || declaredBytes == contentBytes, "does not have its declared size");
        check(!source.hasRemaining(), "is followed by other bytes");
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private ByteBuffer need(int sizeBytes) throws IOException {
        check(source.remaining() >= sizeBytes, "is truncated");
        return source;
    }

    private static void check(boolean valid, String fault) throws IOException {
        if (!valid) {
            throw new IOException("the LZ4 frame " + fault);
        }
    }

    @Override
    public void close() {
        if (contentHash != null) {
            contentHash.close();
        }
    }
}
