package io.millrace.feature.queues.http.model;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects DLQ records by exactly one of their offsets, a filter, or {@code all}. Immutable. */
public record DlqSelection(
        @JsonInclude(NON_NULL) @Nullable List<DlqOffset> records,

        @Doc("A CEL expression") @JsonInclude(NON_NULL) @Nullable
        String filter,

        boolean all,

        @Doc("Whether to include DLQ records that have already been redriven repeatedly")
        @JsonInclude(NON_NULL)
        @Nullable
        Boolean again,

        @Range(min = 1) @JsonInclude(NON_NULL) @Nullable Long max,

        @Doc("The end_offsets of the dry run. Later records and other partitions are not selected")
        @JsonInclude(NON_NULL)
        @Nullable
        List<DlqOffset> endOffsets) {
    /** Returns the selection without the records that a plan has not covered, unless it has bounds already. */
    public DlqSelection before(List<DlqOffset> plannedEnds) {
        return new DlqSelection(records, filter, all, again, max, endOffsets == null ? plannedEnds : endOffsets);
    }
}
