package io.millrace.http.admin;

import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.millrace.http.Problem;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Deletes all records of a partition that this broker leads, or counts them for a dry run. Thread-safe because it has
 * no mutable state.
 */
final class PartitionPurge {
    private static final long TO_THE_END = -1;

    /** How long to wait for the ISR to apply the deletion. Shorter than the timeout of requests to other brokers. */
    private static final int DELETE_TIMEOUT_MS = 4_000;

    private final OffsetService offsets;

    PartitionPurge(OffsetService offsets) {
        this.offsets = offsets;
    }

    Future<JsonObject> purge(PartitionRef place, boolean dryRun) {
        JsonObject plan = new JsonObject().put("partition", place.partition()).put("records", 0);
        return start(place)
                .compose(start -> offsets.find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                        .compose(end -> {
                            long behind = Problems.valueOf(end).offset();
                            plan.put("log_start_offset", start)
                                    .put("end_offset", behind)
                                    .put("records", behind - start);
                            return dryRun ? Future.succeededFuture(plan) : delete(place, plan, start);
                        }))
                .otherwise(failure -> {
                    if (failure instanceof RequestRejectedException refused) {
                        return problem(plan.put("records", 0), refused.problem());
                    }
                    throw new IllegalStateException("Failed to delete the records of " + place, failure);
                });
    }

    /** Counts the deleted records. All may be deleted even if a replica did not acknowledge in time. */
    private Future<JsonObject> delete(PartitionRef place, JsonObject plan, long start) {
        return offsets.deleteRecords(place, TO_THE_END, DELETE_TIMEOUT_MS)
                .compose(deleted -> start(place).map(now -> {
                    plan.put("records", now - start).put("log_start_offset", now);
                    return deleted instanceof Outcome.Refused<Long> refused
                            ? problem(plan, Problems.of(refused.error()))
                            : plan;
                }));
    }

    private Future<Long> start(PartitionRef place) {
        return offsets.find(place, new OffsetQuery.Earliest())
                .map(Problems::valueOf)
                .map(TimestampOffset::offset);
    }

    private static JsonObject problem(JsonObject plan, Problem problem) {
        return plan.put("error_code", problem.code().code()).put("message", problem.detail());
    }
}
