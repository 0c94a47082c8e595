package io.millrace.feature.tiering.s3;

import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The content of an upload: a file range followed by trailing bytes. Immutable.
 *
 * @param parts the sizes and checksums of the upload parts, which cover the whole content
 */
public record ObjectBody(Path file, long position, long fileBytes, Buffer tail, List<Part> parts) {
    public ObjectBody {
        parts = List.copyOf(parts);
    }

    /**
     * One part of an upload. Immutable.
     *
     * @param crc the CRC32C of its bytes
     */
    public record Part(long sizeBytes, int crc) {}

    /** Creates the body of a small object from memory. */
    static ObjectBody of(Buffer bytes) {
        return new ObjectBody(Path.of(""), 0, 0, bytes, List.of(new Part(bytes.length(), Checksums.crc32c(bytes))));
    }

    /** Returns one part as a separate body. {@code from} is its position in the whole body. */
    ObjectBody partBody(Part part, long from) {
        long left = Math.max(0, fileBytes - from);
        long fromFile = Math.min(left, part.sizeBytes());
        int tailFrom = (int) Math.max(0, from - fileBytes);
        int fromTail = (int) (part.sizeBytes() - fromFile);
        return new ObjectBody(
                file, position + from, fromFile, tail.slice(tailFrom, tailFrom + fromTail), List.of(part));
    }

    long sizeBytes() {
        return fileBytes + tail.length();
    }
}
