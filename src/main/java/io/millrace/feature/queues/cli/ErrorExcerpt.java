package io.millrace.feature.queues.cli;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The start and the end of a command's error output. A stack trace has its message at one or the other. Thread-safe. */
final class ErrorExcerpt {
    /** Both parts and the exit status fit into the reason that a broker stores. */
    private static final int PART_BYTES = 900;

    /** All of the output, or else its first and its last part. */
    private byte[] kept = new byte[0];

    private long omittedBytes;

    synchronized void add(byte[] chunk) {
        byte[] all = ByteBuffer.allocate(kept.length + chunk.length)
                .put(kept)
                .put(chunk)
                .array();
        int excess = Math.max(0, all.length - 2 * PART_BYTES);
        kept = Arrays.copyOf(all, all.length - excess);
        if (excess > 0) {
            System.arraycopy(all, all.length - PART_BYTES, kept, PART_BYTES, PART_BYTES);
        }
        omittedBytes += excess;
    }

    synchronized String text() {
        if (omittedBytes == 0) {
            return decode(0, kept.length).strip();
        }
        // A cut can fall inside a character.
        String start = decode(0, PART_BYTES).replaceFirst("\uFFFD\\z", "");
        String end = decode(PART_BYTES, PART_BYTES).replaceFirst("\\A\uFFFD+", "");
        return (start + "\n[" + omittedBytes + " bytes omitted]\n" + end).strip();
    }

    private String decode(int offset, int length) {
        return new String(kept, offset, length, StandardCharsets.UTF_8);
    }
}
