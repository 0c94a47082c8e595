package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.io.SerializedString;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.cluster.TransactionState;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Writes a complete record as one JSON line of an export. JSON keys and values are embedded with their numbers intact,
 * integers become numbers, text becomes strings, and other bytes become base64. {@code key_format} and {@code
 * value_format} give the encoding.
 *
 * <p>Confined to one worker at a time.
 */
public final class ExportLine extends RecordJson {
    private static final Names KEY = new Names("key");
    private static final Names VALUE = new Names("value");
    private static final SerializedString HEADERS = new SerializedString("headers");

    /** Text that starts like JSON is parsed only once, while it is copied, until the first such text is something else. */
    private boolean validatesFirst;

    private record Names(SerializedString payload, SerializedString format) {
        Names(String payload) {
            this(new SerializedString(payload), new SerializedString(payload + "_format"));
        }
    }

    private static final class NotJsonException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotJsonException(@Nullable IOException cause) {
            super(cause);
        }
    }

    @Override
    public byte[] write(RecordBatch batch, CandidateRecord record, TransactionState transaction) {
        try {
            return super.write(batch, record, transaction);
        } catch (NotJsonException otherText) {
            validatesFirst = true;
            return super.write(batch, record, transaction);
        }
    }

    @Override
    void fields(JsonGenerator json, RecordBatch batch, CandidateRecord record) throws IOException {
        payload(json, KEY, record.key());
        payload(json, VALUE, record.value());
        json.writeFieldName(HEADERS);
        json.writeStartArray();
        for (RecordHeader header : record.headers()) {
            json.writeStartObject();
            json.writeStringField("key", header.key());
            payload(json, VALUE, header.value());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void payload(JsonGenerator json, Names names, @Nullable ByteBuffer payload) throws IOException {
        json.writeFieldName(names.payload());
        if (payload == null) {
            json.writeNull();
            return;
        }
        PayloadFormat format = validatesFirst ? PayloadFormat.of(payload) : PayloadFormat.presumed(payload);
        switch (format) {
            case NULL -> json.writeNull();
            case JSON -> onOneLine(json, payload);
            case TEXT -> json.writeString(Payloads.text(payload, format, Integer.MAX_VALUE));
            case INT32, INT64 -> json.writeNumber(Payloads.text(payload, format, Integer.MAX_VALUE));
            case BINARY -> json.writeString(Base64.getEncoder().encodeToString(Payloads.bytes(payload)));
        }
        json.writeFieldName(names.format());
        json.writeString(format.lowerName());
    }

    /** Copies JSON without whitespace between tokens, preserving the text of numbers. */
    private static void onOneLine(JsonGenerator json, ByteBuffer payload) {
        try (JsonParser parser = Payloads.jsonParser(payload)) {
            do {
                if (parser.nextToken().isNumeric()) {
                    json.writeNumber(parser.getTextCharacters(), parser.getTextOffset(), parser.getTextLength());
                } else {
                    json.copyCurrentEvent(parser);
                }
            } while (!parser.getParsingContext().inRoot());
            if (parser.nextToken() != null) {
                throw new NotJsonException(null);
            }
        } catch (IOException invalid) {
            throw new NotJsonException(invalid);
        }
    }
}
