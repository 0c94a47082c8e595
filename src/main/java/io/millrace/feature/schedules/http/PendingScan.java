package io.millrace.feature.schedules.http;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.schedules.http.ScheduleJson.PendingRecord;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.runtime.ScheduleQueries;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Position;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Selection;
import io.millrace.http.Problems;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request's scan of the pending records that this broker leads, in the order of delivery. It holds one bounded read in
 * memory, and a search stops after {@link #MAX_SCAN_MS}. Its steps run sequentially.
 */
final class PendingScan {
    private static final int SEARCH_STEP_RECORDS = 500;
    private static final long MAX_SCAN_MS = 2_000;

    private final ScheduleQueries queries;
    private final TopicId topic;
    private final List<Integer> partitions;
    private final Selection selection;
    private final PendingPreviews previews;
    private final Clock clock;
    private final long deadlineMs;
    private final List<PendingRecord> found = new ArrayList<>();

    /** The matching records, in order, and the first position that was not scanned; null at the end. */
    record Result(List<PendingRecord> records, @Nullable Position next) {
        /** Merges the results of several leaders. It ends where the first of them stopped, so that no record is skipped. */
        static Result merge(List<Result> parts, int limit) {
            Position end = parts.stream()
                    .flatMap(part -> Stream.ofNullable(part.next()))
                    .min(Position.ORDER)
                    .orElse(null);
            List<PendingRecord> all = parts.stream()
                    .flatMap(part -> part.records().stream())
                    .filter(record -> end == null || Position.ORDER.compare(record.position(), end) < 0)
                    .sorted(Comparator.comparing(PendingRecord::position, Position.ORDER))
                    .toList();
            return all.size() > limit
                    ? new Result(all.subList(0, limit), all.get(limit).position())
                    : new Result(all, end);
        }
    }

    PendingScan(
            ScheduleQueries queries,
            TopicId topic,
            List<Integer> partitions,
            Selection selection,
            PendingPreviews previews,
            Clock clock) {
        this.queries = queries;
        this.topic = topic;
        this.partitions = partitions;
        this.selection = selection;
        this.previews = previews;
        this.clock = clock;
        this.deadlineMs = clock.monotonicMs() + MAX_SCAN_MS;
    }

    Future<Result> run() {
        return scan(selection.from(), selection.limit());
    }

    private Future<Result> scan(Position from, int count) {
        return queries.positions(topic, partitions, new Selection(from, selection.toMs(), selection.id(), count + 1))
                .map(Problems::valueOf)
                .compose(positions -> {
                    Position next = positions.size() > count ? positions.get(count) : null;
                    return read(positions.subList(0, Math.min(count, positions.size())))
                            .compose(done -> next == null
                                            || found.size() >= selection.limit()
                                            || clock.monotonicMs() >= deadlineMs
                                    ? Future.succeededFuture(
                                            Result.merge(List.of(new Result(found, next)), selection.limit()))
                                    : scan(next, SEARCH_STEP_RECORDS));
                });
    }

    private Future<Void> read(List<Position> positions) {
        Map<Integer, List<DueRecord>> byPartition = positions.stream()
                .collect(Collectors.groupingBy(
                        Position::partition,
                        Collectors.mapping(at -> new DueRecord(at.dueMs(), at.offset()), Collectors.toList())));
        Future<Void> done = Future.succeededFuture();
        for (Map.Entry<Integer, List<DueRecord>> wanted : byPartition.entrySet()) {
            done = done.compose(previous -> read(wanted.getKey(), wanted.getValue()));
        }
        return done;
    }

    private Future<Void> read(int partition, List<DueRecord> wanted) {
        if (wanted.isEmpty()) {
            return Future.succeededFuture();
        }
        return queries.load(new PartitionId(topic, partition), wanted)
                .map(Problems::valueOf)
                .compose(loaded -> previews.of(partition, loaded.records()).compose(matches -> {
                    found.addAll(matches);
                    return read(partition, loaded.remaining());
                }));
    }
}
