package io.millrace.cli.records.consume;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.base.Utf8;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Prints one JSON object per line. Keys, values and header values are strings. Data that is not UTF-8 is Base64-encoded
 * in a field with the suffix {@code Base64} instead, so nothing is lost. Not thread-safe.
 */
final class JsonRecordPrinter implements RecordPrinter {
    private final JsonGenerator json;

    JsonRecordPrinter(OutputStream out) throws IOException {
        json = new JsonFactory()
                .createGenerator(out)
                .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                .setRootValueSeparator(null);
    }

    @Override
    public void print(ConsumerRecord<byte[], byte[]> record, Optional<String> transactionState) throws IOException {
        json.writeStartObject();
        json.writeStringField("topic", record.topic());
        json.writeNumberField("partition", record.partition());
        json.writeNumberField("offset", record.offset());
        json.writeNumberField("timestamp", record.timestamp());
        json.writeStringField("timestampType", record.timestampType().toString());
        if (transactionState.isPresent()) {
            json.writeStringField("transactionState", transactionState.get());
        }
        json.writeArrayFieldStart("headers");
        for (Header header : record.headers()) {
            json.writeStartObject();
            json.writeStringField("name", header.key());
            writeBytes("value", header.value());
            json.writeEndObject();
        }
        json.writeEndArray();
        writeBytes("key", record.key());
        writeBytes("value", record.value());
        json.writeEndObject();
        json.writeRaw('\n');
        json.flush();
    }

    private void writeBytes(String field, byte @Nullable [] bytes) throws IOException {
        if (bytes == null) {
            json.writeNullField(field);
        } else if (Utf8.isWellFormed(bytes)) {
            json.writeFieldName(field);
            json.writeUTF8String(bytes, 0, bytes.length);
        } else {
            json.writeBinaryField(field + "Base64", bytes);
        }
    }
}
