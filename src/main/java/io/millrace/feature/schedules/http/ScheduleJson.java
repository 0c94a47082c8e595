package io.millrace.feature.schedules.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Position;
import io.millrace.http.PlanId;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses of the schedule routes. */
public final class ScheduleJson {
    private ScheduleJson() {}

    /** The schedule topics that the caller may see. */
    public record ScheduleList(
            List<ScheduleSummary> schedules,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    /** The state of a schedule topic. */
    public record ScheduleSummary(
            String topic,

            @Doc("Null if the caller may not see it") @Nullable
            String target,

            int partitions,

            @Doc("False while a partition is loading or has no leader")
            boolean complete,

            long pending,
            @Nullable Long nextDueMs,
            long overdueMs,
            @Nullable String error) {}

    /** Pending records in the order of delivery. */
    public record PendingPage(
            List<PendingRecord> records,

            @Doc(
                    "Where to continue, or null at the end. A search can return a cursor after fewer records than the limit")
            @Nullable
            String cursor) {}

    /** A pending record. It has a key and a value only if the request asked for its content. */
    public record PendingRecord(
            int partition,
            long offset,
            long dueMs,
            @Nullable String id,
            @Nullable String repeats,
            @JsonInclude(NON_NULL) @Nullable Preview key,
            @JsonInclude(NON_NULL) @Nullable Preview value) {
        /** The start of a key or value, decoded and masked as in a search. */
        public record Preview(String format, String text, boolean truncated) {}

        Position position() {
            return new Position(dueMs, partition, offset);
        }
    }

    /** The records that a request has canceled, or would cancel. */
    public record ScheduleCancellation(
            boolean dryRun,
            List<Canceled> canceled,
            @Doc(PlanId.FIELD) String planId) {
        /** One of the records. */
        public record Canceled(int partition, long offset, long dueMs) {}
    }
}
