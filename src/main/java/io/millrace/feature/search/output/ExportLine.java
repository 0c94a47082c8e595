package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import io.millrace.common.text.ByteScan;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Writes a complete record as one JSON line of an export. JSON keys and values are embedded as they are, without line breaks,
 * integers become numbers, text becomes strings, and other bytes become base64. {@code key_format} and {@code
 * value_format} give the encoding.
 *
 * <p>Confined to one worker at a time.
 */
public final class ExportLine extends RecordJson {
    private static final Names KEY = new Names("key");
    private static final Names VALUE = new Names("value");
    private static final SerializedString HEADERS = new SerializedString("headers");

    private record Names(SerializedString payload, SerializedString format) {
        Names(String payload) {
            this(new SerializedString(payload), new SerializedString(payload + "_format"));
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
        PayloadFormat format = PayloadFormat.of(payload);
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

    /** Valid JSON has control characters only between its tokens, and may follow a byte order mark. */
    private void onOneLine(JsonGenerator json, ByteBuffer payload) throws IOException {
        byte[] text = Payloads.bytes(payload);
        int start = 0;
        while (text[start] != '{' && text[start] != '[') {
            start++;
        }
        for (int at = nextControl(text, start); at < text.length; at = nextControl(text, at + 1)) {
            text[at] = ' ';
        }
        writeRawValue(json, text, start);
    }

    private static int nextControl(byte[] text, int from) {
        return ByteScan.findBelow(text, from, text.length, ' ');
    }
}
