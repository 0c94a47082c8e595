package io.millrace.feature.iceberg.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.OneOf;
import org.jspecify.annotations.Nullable;

/** The number of rejected records before a retry and, once it is done, after it. Immutable. */
public record TableRetry(
        long rejectedBefore,
        @OneOf({"running", "done"}) String state,
        @JsonInclude(NON_NULL) @Nullable Long rejected) {}
