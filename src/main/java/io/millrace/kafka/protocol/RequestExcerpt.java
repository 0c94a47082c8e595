package io.millrace.kafka.protocol;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.NullableSchema;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Turns the first bytes of a request that is too large to decode into a small, well-formed request. Most responses have
 * error codes only for the entries of their request, so an error response needs at least one of them.
 *
 * <p>The excerpt ends after the first element of the first array that has several, or where the bytes end. All later
 * fields are zero or empty. Used for one request.
 */
final class RequestExcerpt {
    /** The size of the largest type that has a fixed size. */
    private static final int UUID_BYTES = 16;

    private final ByteBuffer source;
    private final ByteArrayOutputStream excerpt = new ByteArrayOutputStream();
    private boolean ended;

    private RequestExcerpt(ByteBuffer source) {
        this.source = source;
    }

    /** Returns the excerpt's header and body. Consumes {@code start}. */
    static ByteBuffer of(ApiKeys key, short version, ByteBuffer start) {
        RequestExcerpt copier = new RequestExcerpt(start);
        copier.copy(RequestHeaderData.SCHEMAS[key.requestHeaderVersion(version)]);
        copier.copy(key.messageType.requestSchemas()[version]);
        return ByteBuffer.wrap(copier.excerpt.toByteArray());
    }

    private void copy(Type type) {
        if (type instanceof Schema schema) {
            if (!(schema instanceof NullableSchema) || (byte) copyValue(Type.INT8) >= 0) {
                for (BoundField field : schema.fields()) {
                    copy(field.def.type);
                }
            }
        } else if (type.isArray()) {
            copyFirstElement(type);
        } else if (type instanceof TaggedFields) {
            read(type);
            excerpt.write(0);
        } else {
            copyValue(type);
        }
    }

    private void copyFirstElement(Type array) {
        boolean compact = array instanceof CompactArrayOf;
        ended |= source.remaining() <= Integer.BYTES;
        int count = ended ? 0 : compact ? ByteUtils.readUnsignedVarint(source) - 1 : source.getInt();
        int kept = Math.min(count, 1);
        if (compact) {
            excerpt.write(kept + 1);
        } else {
            write(Type.INT32, kept);
        }
        if (count > 0) {
            copy(array.arrayElementType().orElseThrow());
        }
        ended |= count > 1;
    }

    private Object copyValue(Type type) {
        Object value = read(type);
        write(type, value);
        return value;
    }

    private Object read(Type type) {
        if (!ended) {
            try {
                return type.read(source);
            } catch (BufferUnderflowException | SchemaException cutOff) {
                ended = true;
            }
        }
        // A compact type stores its length plus one.
        byte first = (byte) (type.toString().startsWith("COMPACT") ? 1 : 0);
        return type.read(ByteBuffer.allocate(UUID_BYTES).put(0, first));
    }

    private void write(Type type, Object value) {
        ByteBuffer bytes = ByteBuffer.allocate(type.sizeOf(value));
        type.write(bytes, value);
        excerpt.writeBytes(bytes.array());
    }
}
