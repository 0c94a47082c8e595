package io.millrace.http.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.log.record.RecordHeader;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as JSON, individually or as an array. Confined to its caller.
 *
 * <p>JSON keys and values are written verbatim, so that 64-bit integers keep every digit.
 */
public final class RecordWriter {
    /** The delivery count of a record whose deliveries are not tracked. */
    static final int NOT_COUNTED = 0;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** The field names in records are arbitrary, so they are not cached. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final EmbeddedFormat format;
    /** Grows in segments, so a large record is not copied while it is written. */
    private final ByteArrayBuilder bytes = new ByteArrayBuilder();

    public RecordWriter(EmbeddedFormat format) {
        this.format = format;
    }

    /** Returns whether text with NUL characters is written as a string, where each takes six bytes. */
    public boolean escapesNul() {
        return format == EmbeddedFormat.TEXT;
    }

    /** Writes one record as a JSON object. */
    public Buffer write(OutgoingRecord record) {
        return write(record, NOT_COUNTED);
    }

    /** Writes one record with its delivery count. */
    Buffer write(OutgoingRecord record, int deliveries) {
        bytes.reset();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            write(json, record, deliveries);
        } catch (IOException impossible) {
            throw new IllegalStateException("writing to memory failed", impossible);
        }
        byte[] written = bytes.toByteArray();
        bytes.reset();
        return Buffer.buffer(written);
    }

    private void write(JsonGenerator json, OutgoingRecord record, int deliveries) throws IOException {
        json.writeStartObject();
        json.writeStringField("topic", record.topic());
        json.writeFieldName("key");
        payload(json, record, record.key());
        json.writeFieldName("value");
        payload(json, record, record.value());
        json.writeNumberField("partition", record.partition());
        json.writeNumberField("offset", record.offset());
        json.writeNumberField("timestamp", record.timestampMs());
        if (deliveries != NOT_COUNTED) {
            json.writeNumberField("delivery_count", deliveries);
        }
        if (!record.headers().isEmpty()) {
            json.writeArrayFieldStart("headers");
            for (RecordHeader header : record.headers()) {
                header(json, header);
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private static void header(JsonGenerator json, RecordHeader header) throws IOException {
        json.writeStartObject();
        json.writeStringField("key", header.key());
        ByteBuffer value = header.value();
        if (value == null) {
            json.writeNullField("value");
        } else {
            json.writeBinaryField("value", array(value));
        }
        json.writeEndObject();
    }

    private void payload(JsonGenerator json, OutgoingRecord record, @Nullable ByteBuffer payload) throws IOException {
        if (payload == null) {
            json.writeNull();
            return;
        }
        switch (format) {
            case BINARY -> json.writeBinary(array(payload));
            case TEXT -> json.writeString(text(record, payload));
            case JSON, AVRO, PROTOBUF, JSONSCHEMA -> json.writeRawValue(validJson(record, text(record, payload)));
        }
    }

    private static byte[] array(ByteBuffer buffer) {
        byte[] array = new byte[buffer.remaining()];
        buffer.get(buffer.position(), array);
        return array;
    }

    private static String text(OutgoingRecord record, ByteBuffer payload) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(payload.duplicate())
                    .toString();
        } catch (CharacterCodingException notText) {
            throw mismatch(record, "is not valid UTF-8");
        }
    }

    /** Validates the characters that are written. Given bytes, the parser would also accept UTF-16 and UTF-32. */
    private static String validJson(OutgoingRecord record, String text) {
        String value = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        try (JsonParser parser = JSON.createParser(value)) {
            if (parser.nextToken() == null) {
                throw mismatch(record, "is empty");
            }
            parser.skipChildren();
            if (parser.nextToken() != null) {
                throw mismatch(record, "contains more than one JSON value");
            }
            return value;
        } catch (StreamConstraintsException tooLarge) {
            throw mismatch(record, "is nested too deeply, or has a number or a field name that is too long");
        } catch (IOException notJson) {
            throw mismatch(record, "is not valid JSON");
        }
    }

    private static RequestRejectedException mismatch(OutgoingRecord record, String what) {
        String which = record.topic() + "-" + record.partition() + " at offset " + record.offset() + " " + what;
        return new RequestRejectedException(
                ProblemCode.FORMAT_MISMATCH,
                "The key or value of " + which + ". Read it in binary format (" + EmbeddedFormat.BINARY.mediaType()
                        + "), or seek past it.",
                "Failed to decode: the key or value of " + which);
    }
}
