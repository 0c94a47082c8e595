package io.millrace.adoption;

import io.millrace.common.TopicId;
import io.millrace.record.CorruptRecordException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/**
 * How the value of a field is read and put down as text. Texts, bytes and lists have their length + 1 in front, 0 for null.
 * Stateless.
 */
@FunctionalInterface
interface FieldType {
    /** Reads the value of the field {@code path} into {@code fields}; nothing is put there for null. */
    void read(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException;

    /** A type by the name that the table of kinds uses; {@code []} behind it makes a list. */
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
            int count = number(in) - 1;
            for (int index = 0; index < count; index++) {
                element.read(in, path + "." + index, fields);
            }
        };
    }

    private static void text(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException {
        int sizeBytes = number(in) - 1;
        if (sizeBytes >= 0) {
            fields.put(path, new String(take(in, sizeBytes), StandardCharsets.UTF_8));
        }
    }

    private static void bytes(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException {
        int sizeBytes = number(in) - 1;
        if (sizeBytes >= 0) {
            fields.put(path, Base64.getEncoder().encodeToString(take(in, sizeBytes)));
        }
    }

    /** Whom a quota is for: a type, and a name that is null for everybody who has no quota of their own. */
    private static void entity(ByteBuffer in, String path, Map<String, String> fields) throws CorruptRecordException {
        text(in, path + ".EntityType", fields);
        text(in, path + ".EntityName", fields);
        tagged(in, Map.of(), fields);
    }

    /** Reads fields that are there only where they say something, each with a tag and its size; unknown ones are passed over. */
    static void tagged(ByteBuffer in, Map<Integer, RecordKind.Field> known, Map<String, String> fields)
            throws CorruptRecordException {
        int count = number(in);
        for (int index = 0; index < count; index++) {
            RecordKind.Field field = known.get(number(in));
            ByteBuffer value = ByteBuffer.wrap(take(in, number(in)));
            if (field != null) {
                field.type().read(value, field.name(), fields);
            }
        }
    }

    /** A number without a sign of up to 5 bytes, 7 bits each, the low ones first. */
    static int number(ByteBuffer in) throws CorruptRecordException {
        int number = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7f) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw new CorruptRecordException("a varint is longer than 5 bytes");
    }

    private static byte[] take(ByteBuffer in, int sizeBytes) throws CorruptRecordException {
        if (sizeBytes < 0 || sizeBytes > in.remaining()) {
            throw new CorruptRecordException(
                    "a field has a size of %d bytes, but only %d bytes remain".formatted(sizeBytes, in.remaining()));
        }
        byte[] bytes = new byte[sizeBytes];
        in.get(bytes);
        return bytes;
    }
}
