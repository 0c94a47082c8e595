package io.millrace.http.group;

import io.millrace.common.RecordAmount;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.RecordCounts;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.json.Range;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.LeaderRecords;
import io.millrace.service.OffsetResetService;
import io.millrace.service.reset.ResetPlan;
import io.millrace.service.reset.ResetTarget;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The request and response of the route that calls {@link OffsetResetService}. */
final class GroupOffsetReset {
    private GroupOffsetReset() {}

    record PlannedOffset(
            @Range(min = 0) int partition, @Range(min = 0) long offset) {}

    record OffsetReset(
            String topic,

            @Doc("All partitions if it is omitted or empty") @Nullable
            List<Integer> partitions,

            @OneOf({"earliest", "latest", "offset", "timestamp", "shift", "plan"})
            String to,

            @Doc("Only with to=offset") @Range(min = 0) @Nullable
            Long offset,

            @Doc("Only with to=shift. It can be negative") @Range(min = -Long.MAX_VALUE) @Nullable
            Long by,

            @Doc("Only with to=timestamp") @Range(min = 0) @Nullable
            Long timestamp,

            @Doc("Only with to=plan: the offsets of a dry run, which are stored even if the topic has grown since")
            @Nullable
            List<PlannedOffset> offsets) {

        OffsetReset {
            rejectUnused("offset", offset, "offset", to);
            rejectUnused("by", by, "shift", to);
            rejectUnused("timestamp", timestamp, "timestamp", to);
            rejectUnused("offsets", offsets == null ? null : (long) offsets.size(), "plan", to);
        }

        ResetTarget target() {
            return switch (to) {
                case "earliest" -> new ResetTarget.Earliest();
                case "latest" -> new ResetTarget.Latest();
                case "offset" -> new ResetTarget.Offset(required(offset, "offset"));
                case "timestamp" -> new ResetTarget.Timestamp(required(timestamp, "timestamp"));
                case "shift" -> new ResetTarget.Shift(required(by, "by"), false);
                case "plan" -> new ResetTarget.Planned(planned());
                default ->
                    throw new RequestRejectedException(
                            ProblemCode.UNPROCESSABLE,
                            "Invalid value '" + to
                                    + "' for the field 'to'. Valid values: earliest, latest, offset, timestamp, shift, plan.");
            };
        }

        List<Integer> selectedPartitions() {
            return to.equals("plan")
                    ? List.copyOf(planned().keySet())
                    : Objects.requireNonNullElse(partitions, List.of());
        }

        private Map<Integer, Long> planned() {
            if (offsets == null || offsets.isEmpty() || (partitions != null && !partitions.isEmpty())) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "If 'to' is 'plan', the request needs 'offsets', and must not have 'partitions'.");
            }
            Map<Integer, Long> planned = new TreeMap<>();
            offsets.forEach(each -> planned.put(each.partition(), each.offset()));
            return planned;
        }

        private static long required(@Nullable Long value, String name) {
            if (value == null) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE, "The field '" + name + "' is missing from the request body.");
            }
            return value;
        }

        /** Zero is allowed, because clients that serialize every field send it for an unset number. */
        private static void rejectUnused(String field, @Nullable Long value, String appliesTo, String to) {
            if (value != null && value != 0 && !appliesTo.equals(to)) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "The field '" + field + "' applies only if 'to' is '" + appliesTo + "', not '" + to
                                + "'. Remove it, or change 'to'.");
            }
        }
    }

    record OffsetResetPlan(
            boolean dryRun,
            String groupId,

            @Doc("Committed offsets before and after the reset")
            List<Partition> offsets,

            @Doc("Topics that hold the state of a Kafka Streams application, which a reset does not change")
            List<String> states,

            @Doc(
                    "The committed records that the group will skip. A partition without a committed offset counts from its start")
            long skippedRecords,

            @Doc("The committed records that the group will consume again")
            long repeatedRecords,

            @Doc("Whether the numbers of records are estimates")
            boolean recordsEstimated,

            @Doc(PlanId.FIELD) String planId) {
        record Partition(
                String topic,
                int partition,
                @Nullable Long before,
                long offset,
                long skippedRecords,
                long repeatedRecords) {}
    }

    static Future<OffsetResetPlan> handle(
            OffsetResetService service, RecordCounts counts, TopicViews topics, ApiRequest request, OffsetReset body) {
        String planId = PlanId.verify(
                request,
                "topic " + body.topic(),
                topics.image(request).topic(body.topic()).map(TopicRegistration::id));
        OffsetResetService.Reset reset = new OffsetResetService.Reset(
                request.pathParameter("group"),
                body.topic(),
                body.selectedPartitions(),
                body.target(),
                request.dryRun());
        return service.reset(request.permissions(), reset)
                .map(Problems::valueOf)
                .compose(result -> counts.of(
                                reset.topic(),
                                result.plan().moves().stream()
                                        .map(move -> new LeaderRecords.Range(
                                                move.partition(),
                                                Math.min(move.from(), move.to()),
                                                Math.max(move.from(), move.to())))
                                        .toList())
                        .map(counted -> describe(reset, result, counted, planId)));
    }

    private static OffsetResetPlan describe(
            OffsetResetService.Reset reset,
            OffsetResetService.Result result,
            Map<Integer, RecordAmount> counted,
            String planId) {
        List<OffsetResetPlan.Partition> partitions = new ArrayList<>();
        for (int index = 0; index < result.plan().changes().size(); index++) {
            ResetPlan.Change change = result.plan().changes().get(index);
            boolean skips = result.plan().moves().get(index).skips();
            long records =
                    counted.getOrDefault(change.partition(), RecordAmount.NONE).records();
            partitions.add(new OffsetResetPlan.Partition(
                    change.topic(),
                    change.partition(),
                    change.before(),
                    change.offset(),
                    skips ? records : 0,
                    skips ? 0 : records));
        }
        return new OffsetResetPlan(
                reset.dryRun(),
                reset.groupId(),
                partitions,
                result.stateTopics(),
                partitions.stream()
                        .mapToLong(OffsetResetPlan.Partition::skippedRecords)
                        .sum(),
                partitions.stream()
                        .mapToLong(OffsetResetPlan.Partition::repeatedRecords)
                        .sum(),
                counted.values().stream().anyMatch(RecordAmount::estimated),
                planId);
    }
}
