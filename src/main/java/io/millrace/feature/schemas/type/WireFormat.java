package io.millrace.feature.schemas.type;

import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The Confluent wire format, by which serializers identify the schema of a key or value: either a prefix of magic byte
 * 0 and a four-byte schema ID, or a header with magic byte 1 and a GUID. Stateless.
 */
public final class WireFormat {
    /** The record header that identifies the key's schema. */
    public static final String KEY_HEADER = "__key_schema_id";

    /** The record header that identifies the value's schema. */
    public static final String VALUE_HEADER = "__value_schema_id";

    private static final byte ID = 0;
    private static final byte GUID = 1;
    private static final int ID_BYTES = 1 + Integer.BYTES;
    private static final int GUID_BYTES = 1 + 2 * Long.BYTES;

    /** The Protobuf message indexes of the first message in a file. */
    private static final byte[] FIRST_MESSAGE = {0};

    private WireFormat() {}

    /**
     * Splits a payload into its schema identifier and its data, or returns empty if it has no identifier. A leading 0
     * byte does not prove that a serializer wrote it; only the registry knows whether the ID exists.
     *
     * @param header the value of {@link #KEY_HEADER} or {@link #VALUE_HEADER}, which takes precedence over a payload
     *     prefix
     */
    public static Optional<FramedPayload> read(@Nullable ByteBuffer payload, @Nullable ByteBuffer header) {
        if (payload == null) {
            return Optional.empty();
        }
        Optional<SchemaTag> inHeader = header == null ? Optional.empty() : tag(header);
        if (header != null && inHeader.isPresent()) {
            return Optional.of(new FramedPayload(inHeader.get(), afterTag(header, inHeader.get()), payload));
        }
        SchemaTag tag = tag(payload).orElse(null);
        return tag == null ? Optional.empty() : Optional.of(new FramedPayload(tag, null, afterTag(payload, tag)));
    }

    /**
     * Frames a payload without a schema identifier as if it were written with the given schema. For Protobuf, the first
     * message is assumed.
     */
    public static FramedPayload unprefixed(SchemaTag tag, ByteBuffer payload) {
        return new FramedPayload(tag, ByteBuffer.wrap(FIRST_MESSAGE), payload);
    }

    /**
     * Returns whether a payload that appears to have a schema ID could equally be a plain 8-byte integer. For example,
     * epoch seconds look like a schema ID of about 100. Callers treat it as a number if that schema cannot decode it.
     */
    public static boolean mayBeNumber(@Nullable ByteBuffer payload, FramedPayload framed) {
        return payload != null
                && payload.remaining() == Long.BYTES
                && framed.tag() instanceof SchemaTag.Id
                && framed.payload().remaining() == Long.BYTES - ID_BYTES;
    }

    private static Optional<SchemaTag> tag(ByteBuffer bytes) {
        int position = bytes.position();
        if (bytes.remaining() >= ID_BYTES && bytes.get(position) == ID) {
            return Optional.of(new SchemaTag.Id(bytes.getInt(position + 1)));
        }
        if (bytes.remaining() >= GUID_BYTES && bytes.get(position) == GUID) {
            long high = bytes.getLong(position + 1);
            return Optional.of(new SchemaTag.Guid(new UUID(high, bytes.getLong(position + 1 + Long.BYTES))));
        }
        return Optional.empty();
    }

    private static ByteBuffer afterTag(ByteBuffer bytes, SchemaTag tag) {
        int tagBytes = tag instanceof SchemaTag.Id ? ID_BYTES : GUID_BYTES;
        return bytes.slice(bytes.position() + tagBytes, bytes.remaining() - tagBytes);
    }

    /** Prefixes the output of {@link ParsedSchema#encode} with the magic byte and the schema ID. */
    public static byte[] withId(int id, byte[] encoded) {
        return ByteBuffer.allocate(ID_BYTES + encoded.length)
                .put(ID)
                .putInt(id)
                .put(encoded)
                .array();
    }

    /**
     * Returns the output of {@link ParsedSchema#encode} as a producer without a registry writes it, or empty for a Protobuf message
     * other than the first, which {@link #unprefixed} could not identify.
     */
    public static Optional<byte[]> withoutId(SchemaType type, byte[] encoded) {
        if (type != SchemaType.PROTOBUF) {
            return Optional.of(encoded);
        }
        return encoded[0] == FIRST_MESSAGE[0]
                ? Optional.of(Arrays.copyOfRange(encoded, FIRST_MESSAGE.length, encoded.length))
                : Optional.empty();
    }
}
