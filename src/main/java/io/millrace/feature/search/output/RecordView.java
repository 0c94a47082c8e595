package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonGenerator;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.log.record.Compression;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders a record for display, as JSON with all its log metadata. Keys, values and headers are strings in their
 * detected format, even JSON and integers, so that parsers do not round numbers. Long ones are truncated and marked as
 * such.
 *
 * <p>Confined to one worker at a time.
 */
public final class RecordView extends RecordJson {
    private static final int SHORT_DIVISOR = 4;
    private static final int MAX_HEADERS = 100;
    private static final int MAX_FIELD_BYTES = 400;

    private final int maxPayloadBytes;
    private final int maxHeaders;

    private final List<FieldPath> extractedFields;
    private final String topic;
    private final InternalRecordDecoder internalRecords;

    private RecordView(
            int maxPayloadBytes,
            int maxHeaders,
            List<FieldPath> extractedFields,
            String topic,
            InternalRecordDecoder internalRecords) {
        this.maxPayloadBytes = maxPayloadBytes;
        this.maxHeaders = maxHeaders;
        this.extractedFields = extractedFields;
        this.topic = topic;
        this.internalRecords = internalRecords;
    }

    /** Limits values to this many bytes, and keys and headers to a quarter of that. */
    public static RecordView truncatedTo(int maxPayloadBytes) {
        return new RecordView(maxPayloadBytes, MAX_HEADERS, List.of(), "", InternalRecordDecoder.NONE);
    }

    public static RecordView untruncated() {
        return new RecordView(Integer.MAX_VALUE, Integer.MAX_VALUE, List.of(), "", InternalRecordDecoder.NONE);
    }

    /** Also extracts the given JSON fields, even if the payload is truncated. */
    public RecordView withFields(List<FieldPath> fields) {
        return new RecordView(maxPayloadBytes, maxHeaders, fields, topic, internalRecords);
    }

    /** Also decodes the records if this is an internal topic. */
    public RecordView forTopic(String topicName, InternalRecordDecoder decoder) {
        return new RecordView(maxPayloadBytes, maxHeaders, extractedFields, topicName, decoder);
    }

    @Override
    void fields(JsonGenerator json, RecordBatch batch, CandidateRecord record) throws IOException {
        json.writeStringField("timestamp_type", batch.isLogAppendTime() ? "append" : "create");
        int shortBytes = maxPayloadBytes == Integer.MAX_VALUE ? maxPayloadBytes : maxPayloadBytes / SHORT_DIVISOR;
        if (record instanceof DecodedRecord decoded) {
            payload(json, "key", decoded.decodedKey(), decoded.original().key(), shortBytes);
            payload(json, "value", decoded.decodedValue(), decoded.original().value(), maxPayloadBytes);
        } else {
            payload(json, "key", record.key(), shortBytes);
            payload(json, "value", record.value(), maxPayloadBytes);
        }
        headers(json, record.headers(), shortBytes);
        batch(json, batch, record);
        Optional<String> meaning = internalRecords.decode(topic, record);
        if (meaning.isPresent()) {
            json.writeStringField("meaning", meaning.get());
        }
        if (!extractedFields.isEmpty()) {
            json.writeArrayFieldStart("fields");
            for (Optional<FieldValue> field : FieldPath.read(extractedFields, record)) {
                json.writeString(field.map(RecordView::shortened).orElse(null));
            }
            json.writeEndArray();
        }
    }

    private static String shortened(FieldValue field) {
        return Payloads.text(field.json(), PayloadFormat.JSON, MAX_FIELD_BYTES)
                + (field.json().remaining() > MAX_FIELD_BYTES ? "…" : "");
    }

    private static void payload(JsonGenerator json, String field, @Nullable ByteBuffer payload, int maxBytes)
            throws IOException {
        payload(json, field, new DecodedPayload(payload, Optional.empty()), payload, maxBytes);
    }

    /** @param bytes the record's original bytes, whose size is reported */
    private static void payload(
            JsonGenerator json, String field, DecodedPayload decoded, @Nullable ByteBuffer bytes, int maxBytes)
            throws IOException {
        ByteBuffer payload = decoded.shown();
        PayloadFormat format = PayloadFormat.of(payload);
        json.writeObjectFieldStart(field);
        json.writeStringField("format", format.lowerName());
        json.writeNumberField("size", bytes == null ? 0 : bytes.remaining());
        if (payload != null) {
            json.writeStringField("text", Payloads.text(payload, format, maxBytes));
        }
        if (payload != null && payload.remaining() > maxBytes) {
            json.writeBooleanField("cut", true);
        }
        if (decoded.schema().isPresent()) {
            json.writeFieldName("schema");
            decoded.schema().get().write(json);
        }
        json.writeEndObject();
    }

    private void headers(JsonGenerator json, List<RecordHeader> headers, int maxBytes) throws IOException {
        json.writeArrayFieldStart("headers");
        for (RecordHeader header : headers.subList(0, Math.min(headers.size(), maxHeaders))) {
            json.writeStartObject();
            json.writeStringField("key", header.key());
            payload(json, "value", header.value(), maxBytes);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeNumberField("header_count", headers.size());
    }

    private static void batch(JsonGenerator json, RecordBatch batch, CandidateRecord record) throws IOException {
        json.writeStringField(
                "compression",
                Compression.ofId(batch.compressionId())
                        .orElse(Compression.NONE)
                        .name()
                        .toLowerCase(Locale.ROOT));
        json.writeNumberField("batch_offset", batch.baseOffset());
        json.writeNumberField("batch_records", batch.recordCount());
        json.writeNumberField("batch_bytes", batch.sizeBytes());
        json.writeNumberField("leader_epoch", batch.leaderEpoch());
        if (batch.hasProducerId()) {
            json.writeStringField("producer_id", Long.toString(batch.producerId()));
            json.writeNumberField("producer_epoch", batch.producerEpoch());
            if (batch.baseSequence() != RecordBatch.NO_SEQUENCE) {
                int place = (int) (record.offset() - batch.baseOffset());
                json.writeNumberField("sequence", RecordBatch.addSequence(batch.baseSequence(), place));
            }
        }
        json.writeBooleanField("transactional", batch.isTransactional());
    }
}
