package io.millrace.feature.tiering.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The envelope of all non-record data in remote storage. It lets later versions recognize the format and detects
 * corruption. Stateless.
 *
 * <pre>
 *   magic 4, version 1, content, CRC32C of all preceding bytes 4
 * </pre>
 *
 * <p>New fields are only appended to the content. An incompatible change increments the version.
 */
final class FramedBytes {
    private static final int HEAD_BYTES = 5;
    private static final int CRC_BYTES = 4;

    private FramedBytes() {}

    /** Serializes the content. */
    interface Writer {
        void write(DataOutputStream out) throws IOException;
    }

    /** Deserializes the content. */
    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    static byte[] write(String magic, int version, Writer content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeBytes(magic);
            out.writeByte(version);
            content.write(out);
            out.writeInt(ObjectChecksums.of(bytes.toByteArray(), bytes.size()));
        } catch (IOException impossible) {
            throw new UncheckedIOException("failed to write to a byte array", impossible);
        }
        return bytes.toByteArray();
    }

    static <T> T read(String magic, int version, byte[] bytes, Reader<T> content) throws UnreadableObjectException {
        int end = bytes.length - CRC_BYTES;
        if (end < HEAD_BYTES || !new String(bytes, 0, 4, StandardCharsets.ISO_8859_1).equals(magic)) {
            throw new UnreadableObjectException("it does not have the expected format");
        }
        if (ByteBuffer.wrap(bytes).getInt(end) != ObjectChecksums.of(bytes, end)) {
            throw new UnreadableObjectException("checksum mismatch (the object was modified or is corrupt)");
        }
        if (bytes[4] > version) {
            throw new UnreadableObjectException("it was written by a newer version of Millrace");
        }
        byte[] inside = Arrays.copyOfRange(bytes, HEAD_BYTES, end);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(inside))) {
            return content.read(in);
        } catch (IOException cut) {
            throw new UnreadableObjectException("it is truncated");
        }
    }
}
