package io.millrace.kafka.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.NullableSchema;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Rejects large requests in which many elements of an array have colliding key hashes, before they are decoded.
 *
 * <p>The message classes store some arrays in a hash table with linear probing, keyed by an element's leading fields.
 * Growing a table of n colliding elements takes n^3 steps, so a 60 KB frame would block its event loop for half an
 * hour. This check follows the request schema and reads only the keys, in linear time.
 *
 * <p>Confined to the event loop of one connection, and used for one frame.
 */
final class HashCollisionGuard {
    /** Arrays up to this size decode in a few milliseconds, regardless of their content. */
    static final int HARMLESS_COUNT = 250;

    /** The maximum probe distance. Even with 100,000 distinct keys it stays in the tens. */
    private static final int MAX_DISPLACEMENT = 200;

    /** A message's table is presized for at most this many elements, and doubles from there. */
    private static final int MAX_INITIAL_CAPACITY = 1_000;

    private static final Map<Type, Integer> FIXED_BYTES = fixedBytes();
    private static final Set<Type> COMPACT = Set.of(
            Type.COMPACT_STRING,
            Type.COMPACT_NULLABLE_STRING,
            Type.COMPACT_BYTES,
            Type.COMPACT_NULLABLE_BYTES,
            Type.COMPACT_RECORDS,
            Type.COMPACT_NULLABLE_RECORDS);
    private static final Set<Type> SHORT = Set.of(Type.STRING, Type.NULLABLE_STRING);
    private static final Set<Type> TEXT =
            Set.of(Type.STRING, Type.NULLABLE_STRING, Type.COMPACT_STRING, Type.COMPACT_NULLABLE_STRING);

    /** The APIs whose requests, or the responses built from them, use such tables. */
    private static final Set<ApiKeys> HASHED_APIS = EnumSet.of(
            ApiKeys.PRODUCE,
            ApiKeys.METADATA,
            ApiKeys.JOIN_GROUP,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.ALTER_REPLICA_LOG_DIRS,
            ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.DELETE_GROUPS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.OFFSET_DELETE,
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.ALTER_SHARE_GROUP_OFFSETS);

    private final ByteBuffer buffer;

    private HashCollisionGuard(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    private static Map<Type, Integer> fixedBytes() {
        Map<Type, Integer> bytes = new HashMap<>();
        Stream.of(Type.BOOLEAN, Type.INT8).forEach(type -> bytes.put(type, 1));
        Stream.of(Type.INT16, Type.UINT16).forEach(type -> bytes.put(type, 2));
        Stream.of(Type.INT32, Type.UNSIGNED_INT32).forEach(type -> bytes.put(type, 4));
        Stream.of(Type.INT64, Type.FLOAT64).forEach(type -> bytes.put(type, 8));
        bytes.put(Type.UUID, 16);
        return bytes;
    }

    /**
     * Returns whether requests of this API need the check if an array has more than {@link #HARMLESS_COUNT} elements.
     */
    static boolean appliesTo(ApiKeys key) {
        return HASHED_APIS.contains(key);
    }

    /**
     * Scans a request body from the buffer's position, consuming {@code body}.
     *
     * @throws RuntimeException if too many keys collide or the body does not match its schema
     */
    static void check(Schema schema, ByteBuffer body) {
        new HashCollisionGuard(body).walk(schema);
    }

    private void walk(Type type) {
        Integer fixed = FIXED_BYTES.get(type);
        if (fixed != null) {
            skip(fixed);
        } else if (type instanceof Schema schema) {
            if (!(schema instanceof NullableSchema) || buffer.get() >= 0) {
                for (BoundField field : schema.fields()) {
                    walk(field.def.type);
                }
            }
        } else if (type instanceof TaggedFields) {
            walkTaggedFields();
        } else if (type.isArray()) {
            walkArray(type, type.arrayElementType().orElseThrow());
        } else {
            skip(Math.max(0, length(type)));
        }
    }

    private void walkTaggedFields() {
        int count = ByteUtils.readUnsignedVarint(buffer);
        for (int i = 0; i < count; i++) {
            ByteUtils.readUnsignedVarint(buffer);
            skip(ByteUtils.readUnsignedVarint(buffer));
        }
    }

    private void walkArray(Type array, Type element) {
        int count = array instanceof CompactArrayOf ? ByteUtils.readUnsignedVarint(buffer) - 1 : buffer.getInt();
        if (count > buffer.remaining()) {
            throw new MalformedRequestException("an array has an invalid length of " + count + " elements");
        }
        boolean hashed = count > HARMLESS_COUNT && (element instanceof Schema || TEXT.contains(element));
        int[] hashes = new int[hashed ? count : 0];
        for (int i = 0; i < count; i++) {
            if (hashed) {
                hashes[i] = keyHash(element);
            }
            walk(element);
        }
        if (hashed && hasExcessiveCollisions(hashes)) {
            throw new MalformedRequestException("too many of the " + count + " elements of an array have the same key");
        }
    }

    /** Returns the hash of the next element's key: a name or number, plus any preceding type or ID. */
    private int keyHash(Type element) {
        int start = buffer.position();
        int hash = 0;
        if (element instanceof Schema struct) {
            boolean named = false;
            for (int i = 0; i < struct.fields().length && !named; i++) {
                Type type = struct.fields()[i].def.type;
                named = type == Type.INT32 || (TEXT.contains(type) && !isNullString(type));
                hash = 31 * hash + fieldHash(type);
            }
        } else {
            hash = fieldHash(element);
        }
        buffer.position(start);
        return hash;
    }

    /** Returns whether the next string is null, judging by the first byte of its length prefix. */
    private boolean isNullString(Type type) {
        byte first = buffer.get(buffer.position());
        return COMPACT.contains(type) ? first == 0 : first < 0;
    }

    /** Consumes a field and returns its hash, or 0 if it is null or not part of a key. */
    private int fieldHash(Type type) {
        if (TEXT.contains(type)) {
            byte[] text = new byte[checked(Math.max(0, length(type)))];
            buffer.get(text);
            return new String(text, StandardCharsets.UTF_8).hashCode();
        }
        if (type == Type.UUID) {
            long high = buffer.getLong();
            long bits = high ^ buffer.getLong();
            return (int) (bits >> 32) ^ (int) bits;
        }
        if (type == Type.INT32) {
            return buffer.getInt();
        }
        if (type == Type.INT8) {
            return buffer.get();
        }
        walk(type);
        return 0;
    }

    /**
     * Returns whether linear probing would displace an element too far at any size that the table passes through as it
     * grows.
     */
    private static boolean hasExcessiveCollisions(int[] hashes) {
        int first = 2 * Math.min(hashes.length, MAX_INITIAL_CAPACITY) + 1;
        for (int slots = first; slots / 2 <= 2 * hashes.length; slots = 2 * slots + 1) {
            int[] arrivals = new int[slots];
            for (int i = 0; i < Math.min(hashes.length, slots / 2); i++) {
                arrivals[(hashes[i] & Integer.MAX_VALUE) % slots]++;
            }
            int displaced = 0;
            for (int i = 0; i < 2 * slots; i++) { // Two passes, because probing wraps around the end of the table.
                displaced = Math.max(0, displaced + arrivals[i % slots] - 1);
                if (displaced > MAX_DISPLACEMENT) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Reads the length prefix of a string, bytes or records field. Negative means null. */
    private int length(Type type) {
        if (COMPACT.contains(type)) {
            return ByteUtils.readUnsignedVarint(buffer) - 1;
        }
        return SHORT.contains(type) ? buffer.getShort() : buffer.getInt();
    }

    private void skip(int sizeBytes) {
        buffer.position(buffer.position() + checked(sizeBytes));
    }

    private int checked(int sizeBytes) {
        if (sizeBytes < 0 || sizeBytes > buffer.remaining()) {
            throw new MalformedRequestException("a field has an invalid size of " + sizeBytes + " bytes");
        }
        return sizeBytes;
    }
}
