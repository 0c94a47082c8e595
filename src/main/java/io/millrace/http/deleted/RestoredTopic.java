package io.millrace.http.deleted;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import java.util.List;
import java.util.Objects;

/** What a restore has recovered, or would recover. Immutable. */
public record RestoredTopic(
        String topic,
        String id,
        int partitions,
        long records,
        @Doc(DeletedTopics.RECORDS_ESTIMATED) boolean recordsEstimated,

        @Doc("The views that come back with the topic") @JsonInclude(NON_EMPTY)
        List<String> views,

        List<TopicRestorePlan.Offsets> offsets,
        boolean dryRun,
        @Doc("The records that were not found") List<String> missing,
        @JsonInclude(NON_EMPTY) List<String> warnings) {
    public RestoredTopic {
        views = Objects.requireNonNullElse(views, List.of());
        warnings = Objects.requireNonNullElse(warnings, List.of());
    }
}
