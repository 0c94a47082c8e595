package io.millrace.feature.iceberg.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.PlanId;
import io.millrace.http.json.Doc;

/** A table that was dropped, or would be. Immutable. */
public record DroppedTable(
        @JsonUnwrapped TableSummary summary,
        boolean dryRun,

        @Doc("Whether a new table is created, because table.enable is still true")
        boolean recreated,

        @Doc(PlanId.FIELD) String planId) {}
