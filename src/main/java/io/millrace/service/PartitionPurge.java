package io.millrace.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.RecordAmount;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.monitoring.LeaderRecords;
import io.millrace.monitoring.LeaderRecords.Counted;
import io.millrace.monitoring.LeaderRecords.Range;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Deletes the first or all records of partitions that this broker leads, or counts them for a dry run. Immutable. */
public record PartitionPurge(Vertx vertx, OffsetService offsets, LeaderRecords records) {
    /** How long to wait for the ISR to apply the deletion. Shorter than the timeout of requests to other brokers. */
    private static final int DELETE_TIMEOUT_MS = 4_000;

    /** The records to delete: those before an offset or a time, or else all. */
    public record Bound(Optional<Long> offset, Optional<Long> timestampMs) {
        public static final Bound ALL = new Bound(Optional.empty(), Optional.empty());

        public static Bound before(long offset) {
            return new Bound(Optional.of(offset), Optional.empty());
        }
    }

    /** Records may be deleted despite an error, if a replica did not acknowledge in time. */
    public record Purged(
            int partition,
            RecordAmount amount,
            @Nullable Long logStartOffset,
            @Nullable Long endOffset,
            Optional<OperationError> error) {}

    /** The partitions are purged in parallel, and fail independently. */
    public Future<List<Purged>> purge(TopicRegistration topic, Map<Integer, Bound> bounds, boolean dryRun) {
        if (!dryRun) {
            RequestScope.onOtherChange(); // Only a partition with remote segments changes the metadata.
        }
        // On one context, their lookups share the confirmation of this broker's leadership.
        return UseCases.run(vertx, () -> {
            List<Future<Purged>> purged = new ArrayList<>();
            bounds.forEach((partition, bound) -> purged.add(UseCases.attempt(
                            vertx, () -> purge(topic, partition, bound, dryRun))
                    .map(outcome -> outcome.fold(
                            done -> done,
                            error -> new Purged(partition, RecordAmount.NONE, null, null, Optional.of(error))))));
            return await(Future.all(purged)).list();
        });
    }

    /** Deletes exactly the counted records. */
    private Purged purge(TopicRegistration topic, int partition, Bound bound, boolean dryRun) {
        PartitionRef place = new PartitionRef(topic.id(), topic.name(), partition, -1);
        long start = find(place, new OffsetQuery.Earliest());
        long end = Math.max(start, end(place, bound));
        rejectIf(records.deletionError(topic, partition, end)
                .map(message -> new OperationError(Reason.POLICY_VIOLATION, message)));
        List<Counted> counted = await(records.count(topic, List.of(new Range(partition, start, end))));
        RecordAmount amount = counted.isEmpty()
                ? RecordAmount.ofOffsets(end - start)
                : counted.getFirst().amount();
        if (dryRun) {
            return new Purged(partition, amount, start, end, Optional.empty());
        }
        Optional<OperationError> error =
                await(offsets.deleteRecords(place, end, DELETE_TIMEOUT_MS)).fold(_ -> Optional.empty(), Optional::of);
        long newStart = find(place, new OffsetQuery.Earliest());
        return new Purged(partition, newStart >= end ? amount : RecordAmount.NONE, newStart, end, error);
    }

    /** The high watermark is read first, so that records which arrive during the search for a time are kept. */
    private long end(PartitionRef place, Bound bound) {
        long end = find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK));
        if (bound.timestampMs().isPresent()) {
            long first =
                    find(place, new OffsetQuery.AtTimestamp(bound.timestampMs().get(), FetchIsolation.HIGH_WATERMARK));
            return first < 0 ? end : Math.min(first, end);
        }
        long offset = bound.offset().orElse(end);
        if (offset > end) {
            throw new Rejection(Reason.INVALID_REQUEST, "Offset " + offset + " is after the end offset " + end + ".");
        }
        return offset;
    }

    private long find(PartitionRef place, OffsetQuery query) {
        return require(offsets.find(place, query)).offset();
    }
}
