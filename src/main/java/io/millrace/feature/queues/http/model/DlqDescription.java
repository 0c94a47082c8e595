package io.millrace.feature.queues.http.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A DLQ topic with the failure reasons of its unresolved records. Immutable. */
public record DlqDescription(
        @JsonUnwrapped DlqTopic summary,
        @Nullable Long oldestMs,
        List<Failure> reasons,
        int counted,
        boolean countedAll) {
    /** The number of records that failed in the same way. */
    public record Failure(
            String group,
            String reason,
            String error,
            long records,

            @Doc("Expression that selects exactly these records")
            String filter) {}
}
