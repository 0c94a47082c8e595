package io.millrace.server.adoption;

import io.millrace.common.TopicId;
import io.millrace.common.Varint;
import io.millrace.log.record.CorruptRecordException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/**
 * Decodes the value of a record field into text. Strings, bytes and arrays are prefixed with their length + 1, or 0 for
 * null. Stateless.
 */
@FunctionalInterface
interface FieldType {
    /** Reads the value of the field {@code path} into {@code fields}. A null value adds no entry. */
    void read(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException;

    /** Returns the type with this name in the record schema table. A {@code []} suffix denotes an array. */
    static FieldType of(String name) {
        if (name.endsWith("[]")) {
            return listOf(of(name.substring(0, name.length() - 2)));
        }
        return switch (name) {
            case "bool" -> (in, path, fields) -> fields.put(path, Boolean.toString(in.get() != 0));
            case "int8" -> (in, path, fields) -> fields.put(path, Byte.toString(in.get()));
            case "int16" -> (in, path, fields) -> fields.put(path, Short.toString(in.getShort()));
            case "int32" -> (in, path, fields) -> fields.put(path, Integer.toString(in.getInt()));
            case "int64" -> (in, path, fields) -> fields.put(path, Long.toString(in.getLong()));
            case "float64" -> (in, path, fields) -> fields.put(path, Double.toString(in.getDouble()));
            case "uuid" -> (in, path, fields) -> fields.put(path, new TopicId(in.getLong(), in.getLong()).toString());
            case "text" -> FieldType::text;
            case "bytes" -> FieldType::bytes;
            case "entity" -> FieldType::entity;
            default -> throw new IllegalArgumentException("unknown field type " + name);
        };
    }

    private static FieldType listOf(FieldType element) {
        return (in, path, fields) -> {
            int count = readUnsignedVarint(in) - 1;
            for (int index = 0; index < count; index++) {
                element.read(in, path + "." + index, fields);
            }
        };
    }

    private static void text(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException {
        int sizeBytes = readUnsignedVarint(in) - 1;
        if (sizeBytes >= 0) {
            fields.put(path, new String(take(in, sizeBytes), StandardCharsets.UTF_8));
        }
    }

    private static void bytes(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException {
        int sizeBytes = readUnsignedVarint(in) - 1;
        if (sizeBytes >= 0) {
            fields.put(path, Base64.getEncoder().encodeToString(take(in, sizeBytes)));
        }
    }

    /** Reads a quota entity: a type and a name, which is null for the default entity. */
    private static void entity(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException {
        text(in, path + ".EntityType", fields);
        text(in, path + ".EntityName", fields);
        readTaggedFields(in, Map.of(), fields);
    }

    /** Reads tagged fields, which are optional and each prefixed with a tag and a size. Unknown tags are skipped. */
    static void readTaggedFields(ByteBuffer in, Map<Integer, RecordKind.Field> known, Map<String, String> fields)
            throws CorruptRecordException {
        int count = readUnsignedVarint(in);
        for (int index = 0; index < count; index++) {
            RecordKind.Field field = known.get(readUnsignedVarint(in));
            ByteBuffer value = ByteBuffer.wrap(take(in, readUnsignedVarint(in)));
            if (field != null) {
                field.type().read(value, field.name(), fields);
            }
        }
    }

    /** Reads an unsigned varint: up to 5 bytes of 7 bits each, least significant first. */
    static int readUnsignedVarint(ByteBuffer in) throws CorruptRecordException {
        try {
            return (int) Varint.readUnsigned(in, Varint.MAX_INT_BYTES);
        } catch (IllegalArgumentException tooLong) {
            throw new CorruptRecordException("a varint is longer than 5 bytes");
        }
    }

    private static byte[] take(ByteBuffer in, int sizeBytes) throws CorruptRecordException {
        if (sizeBytes < 0 || sizeBytes > in.remaining()) {
            throw new CorruptRecordException(
                    "a field has a size of %s bytes, but only %s bytes remain".formatted(sizeBytes, in.remaining()));
        }
        byte[] bytes = new byte[sizeBytes];
        in.get(bytes);
        return bytes;
    }
}
