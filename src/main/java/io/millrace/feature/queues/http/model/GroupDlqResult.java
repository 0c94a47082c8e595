package io.millrace.feature.queues.http.model;

import io.millrace.http.PlanId;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result or plan of sending records to a group's DLQ. Immutable. */
public record GroupDlqResult(
        boolean dryRun,
        String groupId,
        String deadLetterTopic,
        long records,
        @Doc("The requested offsets that have no record") List<Long> missing,
        Committed committed,
        @Doc(PlanId.FIELD) String planId) {
    /** The group's committed offset, or null if it has none. */
    public record Committed(@Nullable Long before, @Nullable Long after) {}
}
