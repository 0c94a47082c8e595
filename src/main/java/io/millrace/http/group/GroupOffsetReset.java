package io.millrace.http.group;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.json.Range;
import io.millrace.service.OffsetResetService;
import io.millrace.service.reset.ResetTarget;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The request and response of the route that calls {@link OffsetResetService}. */
final class GroupOffsetReset {
    private GroupOffsetReset() {}

    record OffsetReset(
            String topic,

            @Doc("All partitions if it is omitted or empty") @Nullable
            List<Integer> partitions,

            @OneOf({"earliest", "latest", "offset", "timestamp", "shift"})
            String to,

            @Doc("Only with to=offset") @Range(min = 0) @Nullable
            Long offset,

            @Doc("Only with to=shift. It can be negative") @Range(min = -Long.MAX_VALUE) @Nullable
            Long by,

            @Doc("Only with to=timestamp") @Range(min = 0) @Nullable
            Long timestamp) {

        OffsetReset {
            rejectUnused("offset", offset, "offset", to);
            rejectUnused("by", by, "shift", to);
            rejectUnused("timestamp", timestamp, "timestamp", to);
        }

        ResetTarget target() {
            return switch (to) {
                case "earliest" -> new ResetTarget.Earliest();
                case "latest" -> new ResetTarget.Latest();
                case "offset" -> new ResetTarget.Offset(required(offset, "offset"));
                case "timestamp" -> new ResetTarget.Timestamp(required(timestamp, "timestamp"));
                case "shift" -> new ResetTarget.Shift(required(by, "by"), false);
                default ->
                    throw new RequestRejectedException(
                            ProblemCode.UNPROCESSABLE,
                            "Invalid value '" + to
                                    + "' for the field 'to'. Valid values: earliest, latest, offset, timestamp, shift.");
            };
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
            List<String> states) {
        record Partition(
                String topic, int partition, @Nullable Long before, long offset) {}
    }

    static Future<OffsetResetPlan> handle(OffsetResetService service, ApiRequest request, OffsetReset body) {
        OffsetResetService.Reset reset = new OffsetResetService.Reset(
                request.pathParameter("group"),
                body.topic(),
                Objects.requireNonNullElse(body.partitions(), List.of()),
                body.target(),
                request.dryRun());
        return service.reset(request.permissions(), reset)
                .map(Problems::valueOf)
                .map(result -> new OffsetResetPlan(
                        reset.dryRun(),
                        reset.groupId(),
                        result.plan().changes().stream()
                                .map(change -> new OffsetResetPlan.Partition(
                                        change.topic(), change.partition(), change.before(), change.offset()))
                                .toList(),
                        result.stateTopics()));
    }
}
