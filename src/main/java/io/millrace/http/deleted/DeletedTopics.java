package io.millrace.http.deleted;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.RecordAmount;
import io.millrace.http.PlanId;
import io.millrace.http.json.Doc;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Deleted topics that can be restored. Immutable. */
public record DeletedTopics(
        List<Topic> topics,
        @Doc(PlanId.FIELD) @JsonInclude(NON_EMPTY) @Nullable String planId) {
    public DeletedTopics(List<Topic> topics) {
        this(topics, null);
    }

    static final String RECORDS_ESTIMATED = "Whether records is an estimate";

    public record Topic(
            String name,
            String id,
            int partitions,
            long records,
            @Doc(RECORDS_ESTIMATED) boolean recordsEstimated,
            List<TopicRestorePlan.Offsets> offsets,

            @Doc("The time until which the topic can be restored, unless a broker needs its disk space")
            String until,

            @Doc("Whether only the records in remote storage can be restored")
            boolean remoteOnly,

            @Doc("The partitions for which no running broker has a complete log") @JsonInclude(NON_EMPTY)
            List<String> missing) {
        public Topic {
            missing = Objects.requireNonNullElse(missing, List.of());
        }

        /** Returns the line for a plan that erases the topic. */
        public String purgeWarning() {
            return "The deleted topic " + name + " (ID " + id + ", " + RecordAmount.describe(records, recordsEstimated)
                    + ") will be erased, and can no longer be restored.";
        }
    }
}
