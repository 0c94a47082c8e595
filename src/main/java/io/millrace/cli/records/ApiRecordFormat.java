package io.millrace.cli.records;

import io.millrace.http.app.AppRecord;
import io.millrace.http.app.RecordLine;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.records.OutgoingRecord;
import java.util.Set;

/** The record format of {@code /api/v1}, for {@code --records}. Implementations are stateless. */
public interface ApiRecordFormat {

    /**
     * Parses one record, and fails the command if it is invalid.
     *
     * @param encoded the parts that are returned as JSON, for serialization with a schema
     */
    RecordLine parse(byte[] line, InputPlace place, Set<PayloadRole> encoded);

    /**
     * Returns the form from which {@link #parse} restores the same bytes.
     *
     * @param decoded the parts that are already the JSON form of a payload with a schema
     */
    AppRecord convert(OutgoingRecord record, Set<PayloadRole> decoded);
}
