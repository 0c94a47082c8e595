package io.millrace.http.decoding;

import io.millrace.http.records.IncomingRecord;
import java.util.List;
import java.util.Optional;

/**
 * Serialized records, ready to be produced. Immutable.
 *
 * @param keySchema the ID of the schema used for the keys, if any
 * @param valueSchema the ID of the schema used for the values, if any
 */
public record EncodedRecords(List<IncomingRecord> records, Optional<Integer> keySchema, Optional<Integer> valueSchema) {
    public EncodedRecords {
        records = List.copyOf(records);
    }
}
