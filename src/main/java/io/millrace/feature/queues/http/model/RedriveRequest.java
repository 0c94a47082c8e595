package io.millrace.feature.queues.http.model;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.json.Range;
import org.jspecify.annotations.Nullable;

/** A request to redrive DLQ records. Immutable. */
public record RedriveRequest(
        @JsonUnwrapped DlqSelection selection,

        @OneOf({"auto", "group", "source", "topic"}) @JsonInclude(NON_NULL) @Nullable
        String to,

        @JsonInclude(NON_NULL) @Nullable String topic,

        @Doc("Records per second") @Range(min = 1, max = 100_000) @JsonInclude(NON_NULL) @Nullable
        Integer rate,

        @Doc("Whether a record stays unresolved if it could only be copied. Set it after a dry run without copies")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean inPlaceOnly) {
    /** Returns the request that carries out a plan, and no more. */
    public RedriveRequest limitedTo(RedrivePlan plan) {
        return new RedriveRequest(
                selection.before(plan.endOffsets()),
                to,
                topic,
                rate,
                plan.countedAll() && plan.copies().isEmpty());
    }
}
