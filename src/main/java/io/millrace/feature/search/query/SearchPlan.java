package io.millrace.feature.search.query;

import io.millrace.http.Problems;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * The offset range to search in one partition. Immutable.
 *
 * @param begin the first offset
 * @param end the exclusive end offset, as of the start of the search
 * @param endsAtOpenTransaction whether the requested range has later records, which cannot be read yet
 */
record SearchPlan(int partition, long begin, long end, boolean endsAtOpenTransaction) {
    private static final int PARTITIONS_AT_ONCE = 200;

    /** Queries the leaders for the ranges. Fails with {@code RequestRejectedException} if any lookup fails. */
    static Future<List<SearchPlan>> of(SearchRequest request, RoutedOffsets offsets) {
        return queryRanges(request, offsets, 0, new ArrayList<>());
    }

    /** Queries the partitions in batches, to limit the concurrent requests to a broker. */
    private static Future<List<SearchPlan>> queryRanges(
            SearchRequest request, RoutedOffsets offsets, int from, List<SearchPlan> plans) {
        int to = Math.min(from + PARTITIONS_AT_ONCE, request.partitions().size());
        if (from == to) {
            return Future.succeededFuture(plans);
        }
        List<Future<SearchPlan>> asked = new ArrayList<>();
        for (int partition : request.partitions().subList(from, to)) {
            asked.add(of(
                    request,
                    new PartitionRef(request.topic().id(), request.topic().name(), partition, -1),
                    offsets));
        }
        return Future.all(asked).compose(all -> {
            plans.addAll(all.list());
            return queryRanges(request, offsets, to, plans);
        });
    }

    /** A time cannot end the range of offsets, because a record with any timestamp can be the last one. */
    private static Future<SearchPlan> of(SearchRequest request, PartitionRef partition, RoutedOffsets offsets) {
        Future<Long> first = find(new OffsetSelector.Earliest(), request, partition, offsets);
        Future<Long> written = offsets.find(partition, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                .map(Problems::valueOf);
        // In the other order, a record that arrives between the lookups would look like an open transaction.
        Future<Long> visible = request.isUncommitted()
                ? written
                : written.compose(known -> find(new OffsetSelector.Latest(), request, partition, offsets));
        Future<Long> from = request.from() instanceof OffsetSelector.Earliest
                        || request.wasAddedSinceLastEvent(partition.partition())
                ? first
                : find(request.from(), request, partition, offsets);
        return Future.all(first, visible, from).map(all -> {
            long to = switch (request.to()) {
                case OffsetSelector.AtOffset at -> at.offset();
                case OffsetSelector.Earliest _ -> first.result();
                case OffsetSelector.Latest _, OffsetSelector.AtTime _ -> Long.MAX_VALUE;
            };
            long last = Math.max(written.result(), visible.result());
            long begin = Math.max(first.result(), Math.min(from.result(), last));
            long end = Math.max(begin, Math.min(to, visible.result()));
            return resumed(request, new SearchPlan(partition.partition(), begin, end, Math.min(to, last) > end));
        });
    }

    private static Future<Long> find(
            OffsetSelector place, SearchRequest request, PartitionRef partition, RoutedOffsets offsets) {
        return place.resolve(offsets, partition, request.isolation()).map(Problems::valueOf);
    }

    private static SearchPlan resumed(SearchRequest request, SearchPlan plan) {
        Long behind = request.resumed()
                .map(position -> position.offsets().get(plan.partition()))
                .orElse(null);
        if (behind == null) {
            return plan;
        }
        return request.order() == SearchOrder.OLDEST
                ? new SearchPlan(plan.partition(), behind, Math.max(behind, plan.end()), plan.endsAtOpenTransaction())
                : new SearchPlan(
                        plan.partition(),
                        plan.begin(),
                        Math.max(plan.begin(), Math.min(behind, plan.end())),
                        plan.endsAtOpenTransaction());
    }

    /** Returns the part of the range that is also in another one. */
    SearchPlan within(long otherBegin, long otherEnd) {
        long from = Math.max(begin, otherBegin);
        return new SearchPlan(
                partition, from, Math.max(from, Math.min(end, otherEnd)), endsAtOpenTransaction && otherEnd > end);
    }

    PartitionScan newScan(SearchRequest request, long wantedMatches) {
        return request.order() == SearchOrder.OLDEST
                ? new ForwardScan(partition, begin, end, !request.follow())
                : new BackwardScan(partition, begin, end, wantedMatches);
    }
}
