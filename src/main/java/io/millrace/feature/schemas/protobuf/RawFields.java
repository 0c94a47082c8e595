package io.millrace.feature.schemas.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * Decodes a Protobuf payload without its schema, keyed by field number. Integer types are ambiguous, and
 * length-delimited fields are shown as text, a message or bytes, whichever fits first. Stateless.
 */
public final class RawFields {
    private static final int MAX_DEPTH = 20;
    private static final int MAX_STEPS = 10;

    private RawFields() {}

    /** Returns the fields as JSON, or empty if the bytes are not Protobuf. */
    public static Optional<String> json(FramedPayload framed) {
        ByteBuffer payload = framed.payload().duplicate();
        if (framed.headerIndexes() == null && !skipIndexes(payload)) {
            return Optional.empty();
        }
        Optional<UnknownFieldSet> fields = fields(ByteString.copyFrom(payload));
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        try {
            JsonText text = new JsonText();
            write(text.generator(), fields.get(), 0);
            return Optional.of(text.complete());
        } catch (IOException tooLong) {
            return Optional.empty();
        }
    }

    /** Skips the message indexes: a count followed by that many single-byte values. */
    private static boolean skipIndexes(ByteBuffer payload) {
        if (!payload.hasRemaining()) {
            return false;
        }
        int count = payload.get() / 2;
        if (count < 0 || count > MAX_STEPS || count > payload.remaining()) {
            return false;
        }
        payload.position(payload.position() + count);
        return true;
    }

    private static Optional<UnknownFieldSet> fields(ByteString bytes) {
        try {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(bytes);
            return fields.asMap().isEmpty() ? Optional.empty() : Optional.of(fields);
        } catch (InvalidProtocolBufferException other) {
            return Optional.empty();
        }
    }

    private static void write(JsonGenerator json, UnknownFieldSet fields, int depth) throws IOException {
        json.writeStartObject();
        for (Map.Entry<Integer, UnknownFieldSet.Field> each : fields.asMap().entrySet()) {
            UnknownFieldSet.Field field = each.getValue();
            int count = field.getVarintList().size()
                    + field.getFixed32List().size()
                    + field.getFixed64List().size()
                    + field.getLengthDelimitedList().size()
                    + field.getGroupList().size();
            json.writeFieldName(each.getKey().toString());
            if (count != 1) {
                json.writeStartArray();
            }
            for (long value : field.getVarintList()) {
                json.writeNumber(value);
            }
            for (int value : field.getFixed32List()) {
                json.writeNumber(value);
            }
            for (long value : field.getFixed64List()) {
                json.writeNumber(value);
            }
            for (ByteString value : field.getLengthDelimitedList()) {
                bytes(json, value, depth);
            }
            for (UnknownFieldSet value : field.getGroupList()) {
                write(json, value, depth + 1);
            }
            if (count != 1) {
                json.writeEndArray();
            }
        }
        json.writeEndObject();
    }

    private static void bytes(JsonGenerator json, ByteString bytes, int depth) throws IOException {
        boolean isText = bytes.isValidUtf8()
                && bytes.toStringUtf8()
                        .chars()
                        .noneMatch(each -> each < ' ' && each != '\n' && each != '\r' && each != '\t');
        Optional<UnknownFieldSet> message = isText || depth == MAX_DEPTH ? Optional.empty() : fields(bytes);
        if (isText) {
            json.writeString(bytes.toStringUtf8());
        } else if (message.isPresent()) {
            write(json, message.get(), depth + 1);
        } else {
            json.writeString(Base64.getEncoder().encodeToString(bytes.toByteArray()));
        }
    }
}
