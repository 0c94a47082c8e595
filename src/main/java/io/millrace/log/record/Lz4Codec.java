package io.millrace.log.record;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.util.Native;
import net.jpountz.xxhash.XXHashFactory;

/** The LZ4 frame format with independent blocks of 64 KB and no checksums of the content. Immutable. */
final class Lz4Codec {
    /** The level that Kafka maps to the fast compressor. All other levels use the high-compression one. */
    private static final int FAST_LEVEL = 9;

    private static final int UNKNOWN_SIZE = -1;

    static final LZ4Factory FACTORY = LZ4Factory.fastestInstance();

    /** Where {@link #FACTORY} cannot load the native library, the fastest hash would use Unsafe, about which Java warns. */
    static final XXHashFactory HASHES =
            Native.isLoaded() ? XXHashFactory.nativeInstance() : XXHashFactory.safeInstance();

    private Lz4Codec() {}

    static InputStream input(ByteBuffer source) throws IOException {
        return new Lz4FrameInput(source);
    }

    /** Recomputes the checksum of a frame header. {@code flagsAt} is the position of the frame descriptor. */
    static void correctHeader(ByteBuffer frame, int flagsAt) {
        int descriptorBytes = (frame.get(flagsAt) & Lz4FrameInput.CONTENT_SIZE_FLAG) == 0 ? 2 : 2 + Long.BYTES;
        int hash = HASHES.hash32().hash(frame.array(), frame.arrayOffset() + flagsAt, descriptorBytes, 0);
        frame.put(flagsAt + descriptorBytes, (byte) (hash >> 8));
    }

    static OutputStream output(OutputStream target, int level) throws IOException {
        LZ4Compressor compressor = level == Compression.DEFAULT_LEVEL || level == FAST_LEVEL
                ? FACTORY.fastCompressor()
                : FACTORY.highCompressor(level);
        return new LZ4FrameOutputStream(
                target,
                LZ4FrameOutputStream.BLOCKSIZE.SIZE_64KB,
                UNKNOWN_SIZE,
                compressor,
                HASHES.hash32(),
                LZ4FrameOutputStream.FLG.Bits.BLOCK_INDEPENDENCE);
    }
}
