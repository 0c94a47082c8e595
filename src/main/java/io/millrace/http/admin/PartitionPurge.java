package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.TimestampOffset;
import io.millrace.http.Problem;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Deletes all records of a partition that this broker leads, or counts them for a dry run. Thread-safe because it has
 * no mutable state.
 */
final class PartitionPurge {
    private static final long TO_THE_END = -1;

    /** How long to wait for the ISR to apply the deletion. Shorter than the timeout of requests to other brokers. */
    private static final int DELETE_TIMEOUT_MS = 4_000;

    record PurgedPartition(
            int partition,
            long records,
            @JsonInclude(NON_NULL) @Nullable Long logStartOffset,
            @JsonInclude(NON_NULL) @Nullable Long endOffset,
            @JsonInclude(NON_NULL) @Nullable Integer errorCode,
            @JsonInclude(NON_NULL) @Nullable String message) {
        PurgedPartition failed(Problem problem) {
            return new PurgedPartition(
                    partition,
                    records,
                    logStartOffset,
                    endOffset,
                    problem.code().code(),
                    problem.detail());
        }
    }

    private final OffsetService offsets;

    PartitionPurge(OffsetService offsets) {
        this.offsets = offsets;
    }

    Future<PurgedPartition> purge(PartitionRef place, boolean dryRun) {

        return start(place)
                .compose(start -> offsets.find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                        .compose(end -> {
                            long endOffset = Problems.valueOf(end).offset();
                            return dryRun
                                    ? Future.succeededFuture(new PurgedPartition(
                                            place.partition(), endOffset - start, start, endOffset, null, null))
                                    : delete(place, start, endOffset);
                        }))
                .otherwise(failure -> {
                    if (failure instanceof RequestRejectedException refused) {
                        return new PurgedPartition(place.partition(), 0, null, null, null, null)
                                .failed(refused.problem());
                    }
                    throw new IllegalStateException("Failed to delete the records of " + place, failure);
                });
    }

    /** Counts the deleted records. All may be deleted even if a replica did not acknowledge in time. */
    private Future<PurgedPartition> delete(PartitionRef place, long start, long end) {
        return offsets.deleteRecords(place, TO_THE_END, DELETE_TIMEOUT_MS)
                .compose(deleted -> start(place).map(now -> {
                    PurgedPartition purged = new PurgedPartition(place.partition(), now - start, now, end, null, null);
                    return deleted.fold(offset -> purged, error -> purged.failed(Problems.of(error)));
                }));
    }

    private Future<Long> start(PartitionRef place) {
        return offsets.find(place, new OffsetQuery.Earliest())
                .map(Problems::valueOf)
                .map(TimestampOffset::offset);
    }
}
