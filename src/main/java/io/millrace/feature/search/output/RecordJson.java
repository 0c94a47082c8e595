package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.millrace.filter.CandidateRecord;
import io.millrace.http.cluster.TransactionState;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;

/**
 * Writes a record as a JSON object: its location and timestamp, followed by the subclass's fields. Confined to one
 * worker at a time.
 */
abstract class RecordJson implements MatchWriter {
    static final JsonFactory JSON = new JsonFactory();

    /** Grows in segments, so a large record is not copied while it is written. */
    private final ByteArrayBuilder bytes = new ByteArrayBuilder(1024);

    @Override
    public final byte[] write(RecordBatch batch, CandidateRecord record, TransactionState transaction) {
        bytes.reset();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeNumberField("partition", record.partition());
            json.writeNumberField("offset", record.offset());
            json.writeNumberField("timestamp", record.timestampMs());
            fields(json, batch, record);
            if (transaction != TransactionState.UNKNOWN) {
                json.writeStringField("transaction_state", transaction.label());
            }
            json.writeEndObject();
        } catch (IOException impossible) {
            throw new IllegalStateException("writing to memory failed", impossible);
        }
        byte[] written = bytes.toByteArray();
        bytes.reset();
        return written;
    }

    /** Writes the rest of the object. */
    abstract void fields(JsonGenerator json, RecordBatch batch, CandidateRecord record) throws IOException;
}
