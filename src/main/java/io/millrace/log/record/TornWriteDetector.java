package io.millrace.log.record;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Distinguishes a torn write at the end of a batch file from corruption in the middle, where truncation would lose the
 * valid records that follow. Stateless.
 */
public final class TornWriteDetector {
    private static final int CRC_AT = 17;

    /** The largest memory segment that can be read as a buffer. */
    private static final int MAX_MAPPED_BYTES = Integer.MAX_VALUE - 8;

    private TornWriteDetector() {}

    /**
     * Returns the offset of the first valid batch after the first invalid one, or empty if there is none, as after a
     * crash.
     */
    public static OptionalLong nextValidOffset(Path file, long baseOffset) throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            ByteBuffer bytes = channel.map(
                            FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), MAX_MAPPED_BYTES), arena)
                    .asByteBuffer();
            RecordBatch batch = new RecordBatch();
            int at = 0;
            long nextOffset = baseOffset;
            while (isValid(bytes, at, batch)) {
                at += batch.sizeBytes();
                nextOffset = batch.nextOffset();
            }
            return nextValidOffset(bytes, at, nextOffset);
        }
    }

    /**
     * As {@link #nextValidOffset(Path, long)}, where the first invalid batch is at {@code at} and starts at or after
     * {@code nextOffset}.
     */
    public static OptionalLong nextValidOffset(ByteBuffer bytes, int at, long nextOffset) {
        return nextValidPosition(bytes, at, nextOffset).stream()
                .mapToLong(bytes::getLong)
                .findFirst();
    }

    /** Returns the position of the first valid batch after the invalid one at {@code at}. */
    public static OptionalInt nextValidPosition(ByteBuffer bytes, int at, long nextOffset) {
        RecordBatch batch = new RecordBatch();
        // The length field may be corrupt, so a batch can start at any position.
        for (int behind = at + 1; behind <= bytes.capacity() - RecordBatch.HEADER_BYTES; behind++) {
            long offset = bytes.getLong(behind);
            if (offset >= nextOffset
                    && offset - nextOffset < bytes.capacity() // Each record takes at least one byte.
                    && isValid(bytes, behind, batch)) {
                return OptionalInt.of(behind);
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Returns whether the buffer starts with a whole batch, whatever its length field says. The checksum does not cover that
     * field, so it tells a corrupt length from a write that was cut off.
     */
    public static boolean startsWithWholeBatch(ByteBuffer bytes) {
        if (bytes.limit() < RecordBatch.HEADER_BYTES) {
            return false;
        }
        int expected = bytes.getInt(CRC_AT);
        CRC32C crc = new CRC32C();
        for (int at = CRC_AT + Integer.BYTES; at < bytes.limit(); at++) {
            crc.update(bytes.get(at));
            if ((int) crc.getValue() == expected && at + 1 >= RecordBatch.HEADER_BYTES) {
                return true;
            }
        }
        return false;
    }

    private static boolean isValid(ByteBuffer bytes, int at, RecordBatch batch) {
        int left = bytes.capacity() - at;
        if (left < RecordBatch.HEADER_BYTES) {
            return false;
        }
        batch.wrap(bytes, at);
        return batch.magic() == RecordBatch.MAGIC
                && batch.sizeBytes() >= RecordBatch.HEADER_BYTES
                && batch.sizeBytes() <= left
                && batch.crcIsValid();
    }
}
