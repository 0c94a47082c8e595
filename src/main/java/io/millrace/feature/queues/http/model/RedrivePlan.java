package io.millrace.feature.queues.http.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.PlanId;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a redrive would do. Immutable. */
public record RedrivePlan(
        boolean dryRun,
        long records,
        boolean countedAll,

        @Doc("Records that are redelivered to their share group without being produced again")
        List<InPlace> inPlace,

        @Doc("Records that are produced to a topic again") List<Copies> copies,

        @Doc("Why other selected records cannot be redriven, at most ten")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Nullable
        List<String> failures,

        @Doc("Where the selected records end. Send them in the body after a dry run")
        List<DlqOffset> endOffsets,

        @Doc(PlanId.FIELD) String planId) {
    /** The records for one share group. */
    public record InPlace(String group, long records) {}

    /** The records for one topic, and the groups that consume it. */
    public record Copies(String topic, long records, List<String> readBy) {}
}
