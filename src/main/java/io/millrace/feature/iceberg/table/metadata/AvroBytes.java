package io.millrace.feature.iceberg.table.metadata;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.function.BiConsumer;

/** Writes a sequence of values in Avro's binary encoding. Not thread-safe. */
final class AvroBytes {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** Writes an int or a long, which have the same encoding. */
    AvroBytes number(long value) {
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7FL) != 0) {
            bytes.write((int) ((rest & 0x7F) | 0x80));
            rest >>>= 7;
        }
        bytes.write((int) rest);
        return this;
    }

    AvroBytes text(String value) {
        return bytes(StandardCharsets.UTF_8.encode(value));
    }

    AvroBytes bytes(ByteBuffer value) {
        number(value.remaining());
        return raw(value);
    }

    /** Writes bytes without a length prefix. */
    AvroBytes raw(ByteBuffer value) {
        byte[] copy = new byte[value.remaining()];
        value.duplicate().get(copy);
        bytes.writeBytes(copy);
        return this;
    }

    /** Selects the null branch of a nullable union. */
    AvroBytes none() {
        return number(0);
    }

    /** Selects the non-null branch of a nullable union. The value must follow. */
    AvroBytes some() {
        return number(1);
    }

    <T> AvroBytes array(Collection<T> elements, BiConsumer<AvroBytes, T> write) {
        if (!elements.isEmpty()) {
            number(elements.size());
            elements.forEach(element -> write.accept(this, element));
        }
        return number(0);
    }

    AvroBytes texts(Map<String, String> map) {
        return array(map.entrySet(), (out, entry) -> out.text(entry.getKey()).text(entry.getValue()));
    }

    int sizeBytes() {
        return bytes.size();
    }

    ByteBuffer finish() {
        return ByteBuffer.wrap(bytes.toByteArray()).asReadOnlyBuffer();
    }
}
