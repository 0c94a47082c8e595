package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.millrace.filter.CandidateRecord;
import io.millrace.http.cluster.TransactionState;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record as a JSON object: its location and timestamp, followed by the subclass's fields. Confined to one
 * worker at a time.
 */
abstract class RecordJson implements MatchWriter {
    /** An embedded value is nested deeper than it was in the record, where the parser has limited it. */
    static final JsonFactory JSON = JsonFactory.builder()
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final SerializedString PARTITION = new SerializedString("partition");
    private static final SerializedString OFFSET = new SerializedString("offset");
    private static final SerializedString TIMESTAMP = new SerializedString("timestamp");

    /** Grows in segments, so a large record is not copied while it is written. */
    private final ByteArrayBuilder bytes = new ByteArrayBuilder(1024);

    /** The generator of the previous record. Null if that record failed, which leaves a generator in the middle of an object. */
    private @Nullable JsonGenerator idle;

    @Override
    public byte[] write(RecordBatch batch, CandidateRecord record, TransactionState transaction) {
        bytes.reset();
        try {
            JsonGenerator json =
                    idle != null ? idle : JSON.createGenerator(bytes).setRootValueSeparator(null);
            idle = null;
            json.writeStartObject();
            json.writeFieldName(PARTITION);
            json.writeNumber(record.partition());
            json.writeFieldName(OFFSET);
            json.writeNumber(record.offset());
            json.writeFieldName(TIMESTAMP);
            json.writeNumber(record.timestampMs());
            fields(json, batch, record);
            if (transaction != TransactionState.UNKNOWN) {
                json.writeStringField("transaction_state", transaction.label());
            }
            json.writeEndObject();
            json.flush();
            idle = json;
        } catch (IOException impossible) {
            throw new IllegalStateException("writing to memory failed", impossible);
        }
        byte[] written = bytes.toByteArray();
        bytes.reset();
        return written;
    }

    /** Writes JSON in UTF-8, from an index on, as the next value. */
    final void writeRawValue(JsonGenerator json, byte[] value, int start) throws IOException {
        json.writeRawValue("");
        json.flush();
        bytes.write(value, start, value.length - start);
    }

    /** Writes the rest of the object. */
    abstract void fields(JsonGenerator json, RecordBatch batch, CandidateRecord record) throws IOException;
}
