package io.millrace.feature.iceberg.table.metadata;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Writes Avro object container files. The output is deterministic, because readers are given the file length in
 * advance. Stateless.
 */
final class AvroFile {
    private static final ByteBuffer MAGIC = ByteBuffer.wrap(new byte[] {'O', 'b', 'j', 1});

    private AvroFile() {}

    /**
     * Returns a file with all records in one block.
     *
     * @param header the metadata to store in the file header in addition to the schema
     */
    static <T> ByteBuffer of(
            String schema, Map<String, String> header, Collection<T> records, BiConsumer<AvroBytes, T> write) {
        Map<String, String> all = new TreeMap<>(header);
        all.put("avro.schema", schema);
        all.put("avro.codec", "null"); // The codec is optional, but some readers fail without it.
        AvroBytes file = new AvroBytes().raw(MAGIC).writeStringMap(all);
        ByteBuffer marker = marker(all);
        file.raw(marker);
        if (!records.isEmpty()) {
            AvroBytes block = new AvroBytes();
            records.forEach(record -> write.accept(block, record));
            file.writeLong(records.size()).bytes(block.finish()).raw(marker);
        }
        return file.finish();
    }

    /** Returns the 16-byte sync marker that separates blocks. */
    private static ByteBuffer marker(Map<String, String> header) {
        UUID hash = UUID.nameUUIDFromBytes(header.toString().getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.allocate(16)
                .putLong(hash.getMostSignificantBits())
                .putLong(hash.getLeastSignificantBits())
                .flip();
    }
}
