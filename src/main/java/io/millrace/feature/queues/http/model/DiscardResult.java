package io.millrace.feature.queues.http.model;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.PlanId;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result or plan of discarding DLQ records. Immutable. */
public record DiscardResult(
        boolean dryRun,
        long records,
        @Doc("If false, repeat the request") boolean complete,

        @Doc("Where the selected records end. Send them in the body after a dry run") @JsonInclude(NON_NULL) @Nullable
        List<DlqOffset> endOffsets,

        @Doc(PlanId.FIELD) @JsonInclude(NON_NULL) @Nullable String planId) {}
