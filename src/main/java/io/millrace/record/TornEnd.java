package io.millrace.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Tells the end of a file of batches that a crash has torn from damage further in, behind which the records go on and would be lost.
 * Stateless.
 */
public final class TornEnd {
    private TornEnd() {}

    /** Offset of the first sound batch behind the first that is not; empty when there is none, as after a crash. */
    public static OptionalLong offsetBehind(Path file, long baseOffset) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes =
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), Integer.MAX_VALUE));
            RecordBatch batch = new RecordBatch();
            int at = 0;
            long nextOffset = baseOffset;
            while (isSound(bytes, at, batch)) {
                at += batch.sizeBytes();
                nextOffset = batch.nextOffset();
            }
            return offsetBehind(bytes, at, nextOffset);
        }
    }

    /** As {@link #offsetBehind(Path, long)}, where the first batch that is not sound is at {@code at}, and has that offset or a later one. */
    public static OptionalLong offsetBehind(ByteBuffer bytes, int at, long nextOffset) {
        return positionBehind(bytes, at, nextOffset).stream()
                .mapToLong(bytes::getLong)
                .findFirst();
    }

    /** Where that batch begins. */
    public static OptionalInt positionBehind(ByteBuffer bytes, int at, long nextOffset) {
        RecordBatch batch = new RecordBatch();
        // Sizes may be what is damaged, so a batch can begin anywhere.
        for (int behind = at + 1; behind <= bytes.capacity() - RecordBatch.HEADER_BYTES; behind++) {
            long offset = bytes.getLong(behind);
            if (offset >= nextOffset
                    && offset - nextOffset < bytes.capacity() // Each record takes a byte at least.
                    && isSound(bytes, behind, batch)) {
                return OptionalInt.of(behind);
            }
        }
        return OptionalInt.empty();
    }

    private static boolean isSound(ByteBuffer bytes, int at, RecordBatch batch) {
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
