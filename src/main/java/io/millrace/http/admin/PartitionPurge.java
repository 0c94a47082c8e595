package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.RecordAmount;
import io.millrace.common.TimestampOffset;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.monitoring.LeaderRecords.Range;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the first or all records of a partition that this broker leads, or counts them for a dry run. Thread-safe because it has
 * no mutable state.
 */
public final class PartitionPurge {
    /** How long to wait for the ISR to apply the deletion. Shorter than the timeout of requests to other brokers. */
    private static final int DELETE_TIMEOUT_MS = 4_000;

    public record PurgedPartition(
            int partition,
            long records,
            @JsonInclude(NON_DEFAULT) boolean recordsEstimated,
            @JsonInclude(NON_NULL) @Nullable Long logStartOffset,
            @JsonInclude(NON_NULL) @Nullable Long endOffset,
            @JsonInclude(NON_NULL) @Nullable Integer errorCode,
            @JsonInclude(NON_NULL) @Nullable String message) {
        PurgedPartition failed(Problem problem) {
            return new PurgedPartition(
                    partition,
                    records,
                    recordsEstimated,
                    logStartOffset,
                    endOffset,
                    problem.code().code(),
                    problem.detail());
        }
    }

    /** The records to delete: those before an offset or a time, or else all. */
    record Bound(Optional<Long> offset, Optional<Long> timestampMs) {
        static final Bound ALL = new Bound(Optional.empty(), Optional.empty());

        static Bound before(long offset) {
            return new Bound(Optional.of(offset), Optional.empty());
        }
    }

    private final OffsetService offsets;

    PartitionPurge(OffsetService offsets) {
        this.offsets = offsets;
    }

    /** @param counter counts the records of a range, or fails if they may not be deleted */
    Future<PurgedPartition> purge(
            PartitionRef place, Bound bound, Function<Range, Future<RecordAmount>> counter, boolean dryRun) {
        int partition = place.partition();
        return start(place)
                .compose(start -> end(place, bound).map(end -> new Range(partition, start, Math.max(start, end))))
                .compose(range -> counter.apply(range)
                        .compose(count -> dryRun
                                ? Future.succeededFuture(purged(range, count, range.fromOffset()))
                                : delete(place, range, count)))
                .otherwise(failure -> {
                    if (failure instanceof RequestRejectedException refused) {
                        return new PurgedPartition(partition, 0, false, null, null, null, null)
                                .failed(refused.problem());
                    }
                    throw new IllegalStateException("Failed to delete the records of " + place, failure);
                });
    }

    /** The high watermark is read first, so that records which arrive during the search for a time are kept. */
    private Future<Long> end(PartitionRef place, Bound bound) {
        return find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                .compose(end -> {
                    if (bound.timestampMs().isPresent()) {
                        return find(
                                        place,
                                        new OffsetQuery.AtTimestamp(
                                                bound.timestampMs().get(), FetchIsolation.HIGH_WATERMARK))
                                .map(first -> first < 0 ? end : Math.min(first, end));
                    }
                    long offset = bound.offset().orElse(end);
                    if (offset > end) {
                        throw new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "Offset " + offset + " is after the end offset " + end + ".");
                    }
                    return Future.succeededFuture(offset);
                });
    }

    /** Deletes exactly the counted records. They may be deleted even if a replica did not acknowledge in time. */
    private Future<PurgedPartition> delete(PartitionRef place, Range range, RecordAmount count) {
        return offsets.deleteRecords(place, range.toOffsetExclusive(), DELETE_TIMEOUT_MS)
                .compose(deleted -> start(place).map(now -> {
                    PurgedPartition purged =
                            purged(range, now >= range.toOffsetExclusive() ? count : RecordAmount.NONE, now);
                    return deleted.fold(offset -> purged, error -> purged.failed(Problems.of(error)));
                }));
    }

    private static PurgedPartition purged(Range range, RecordAmount count, long logStartOffset) {
        return new PurgedPartition(
                range.partition(),
                count.records(),
                count.estimated(),
                logStartOffset,
                range.toOffsetExclusive(),
                null,
                null);
    }

    private Future<Long> start(PartitionRef place) {
        return find(place, new OffsetQuery.Earliest());
    }

    private Future<Long> find(PartitionRef place, OffsetQuery query) {
        return offsets.find(place, query).map(Problems::valueOf).map(TimestampOffset::offset);
    }
}
