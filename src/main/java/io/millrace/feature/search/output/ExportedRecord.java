package io.millrace.feature.search.output;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Declares the JSON that {@link ExportLine} streams for each record. */
public record ExportedRecord(
        int partition,
        long offset,
        long timestamp,
        @Nullable Object key,
        @JsonInclude(NON_NULL) @Nullable String keyFormat,
        @Nullable Object value,
        @JsonInclude(NON_NULL) @Nullable String valueFormat,
        List<Header> headers,
        @JsonInclude(NON_NULL) @Nullable String transactionState) {
    public record Header(
            String key,
            @Nullable Object value,
            @JsonInclude(NON_NULL) @Nullable String valueFormat) {}
}
