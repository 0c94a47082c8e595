package io.millrace.feature.queues.http.model;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A DLQ record with the failure metadata from its headers. Immutable. */
public record DlqRecord(
        int partition,
        long offset,
        long writtenMs,
        String state,
        String group,
        Source source,
        String reason,
        String message,
        String error,
        String member,
        int deliveries,
        int redrives,

        @Doc("Whether the DLQ record contains the original record")
        boolean copied,

        @Nullable Payload key,
        @Nullable Payload value,
        List<Header> headers) {
    /** The location of the original record. */
    public record Source(
            String topic,
            int partition,
            long offset,
            @Nullable Long timestamp) {}

    /** A key or value as text. */
    public record Payload(
            String format,
            int size,
            String text,
            boolean truncated,
            @JsonInclude(NON_NULL) @Nullable Map<String, Object> schema) {}

    /** A header of the original record. */
    public record Header(String key, @Nullable Payload value) {}
}
