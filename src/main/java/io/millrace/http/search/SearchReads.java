package io.millrace.http.search;

import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.cluster.ReadPartition;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.search.SearchTurns.Turn;
import io.millrace.service.data.FetchCommand;
import io.millrace.service.data.FetchCommand.PartitionRead;
import io.millrace.service.data.OffsetService.OffsetQuery;
import io.millrace.service.data.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fetches batches from the partition leaders for the scans of one search. Owned by the search's event loop. */
final class SearchReads {
    /** The size of one read, unless a single batch is larger. */
    static final int READ_BYTES = 1 << 20;
    /** The maximum number of partitions in one read. */
    static final int PARTITIONS_AT_ONCE = 32;

    private static final int MIN_PARTITION_BYTES = READ_BYTES / PARTITIONS_AT_ONCE;
    private static final int MAX_PARTITION_BYTES = 256 << 10;

    private final SearchRequest request;
    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private final int partitionBytes;

    /**
     * The result of a read.
     *
     * @param turns the fetched data; empty if there was none
     * @param moved the scans whose next records were deleted, with the new log start offset
     * @param gaps the unreadable ranges to skip
     * @param problem why a partition could not be read
     */
    record Found(List<Turn> turns, List<Moved> moved, List<Gap> gaps, Optional<Problem> problem) {}

    /** A scan whose next records were deleted, by retention or on request. */
    record Moved(PartitionWalk walk, long logStartOffset) {}

    /** A scan whose next records are in remote storage and cannot be read. */
    record Gap(PartitionWalk walk, long nextReadable, String sentence) {}

    SearchReads(SearchRequest request, RoutedReads reads, RoutedOffsets offsets, int partitions) {
        this.request = request;
        this.reads = reads;
        this.offsets = offsets;
        this.partitionBytes =
                Math.max(MIN_PARTITION_BYTES, Math.min(MAX_PARTITION_BYTES, READ_BYTES / Math.max(1, partitions)));
    }

    /** Returns the fetch size per partition. */
    int partitionBytes() {
        return partitionBytes;
    }

    Future<Found> read(List<PartitionWalk> walks, int waitMs) {
        List<PartitionRead> partitions = walks.stream()
                .map(walk -> new PartitionRead(
                        request.topic().id(),
                        request.topic().name(),
                        walk.partition(),
                        walk.next(),
                        partitionBytes,
                        -1,
                        -1))
                .toList();
        FetchCommand command = new FetchCommand(request.isolation(), 1, READ_BYTES, waitMs, partitions);
        return (waitMs > 0 ? reads.await(command) : Future.succeededFuture())
                .compose(waited -> reads.read(command))
                .compose(outcomes -> found(walks, outcomes));
    }

    private Future<Found> found(List<PartitionWalk> walks, List<Outcome<ReadPartition>> outcomes) {
        List<Turn> turns = new ArrayList<>();
        List<Future<Moved>> moving = new ArrayList<>();
        List<Future<Gap>> passing = new ArrayList<>();
        Optional<Problem> problem = Optional.empty();
        for (int index = 0; index < walks.size(); index++) {
            PartitionWalk walk = walks.get(index);
            if (outcomes.get(index) instanceof Outcome.Done<ReadPartition> done) {
                turn(walk, done.value()).ifPresent(turns::add);
                continue;
            }
            Refusal refusal = ((Outcome.Refused<ReadPartition>) outcomes.get(index)).refusal();
            Problem why = Problems.of(refusal);
            if (refusal.reason() == Refusal.Reason.RECORDS_UNREADABLE) {
                passing.add(gap(walk, refusal.message()));
                problem = Optional.of(why);
            } else if (why.code() == ProblemCode.OFFSET_OUT_OF_RANGE) {
                moving.add(moved(walk));
            } else {
                problem = Optional.of(why);
            }
        }
        Optional<Problem> last = problem;
        return Future.all(moving)
                .compose(moved -> Future.all(passing)
                        .map(passed -> new Found(
                                turns,
                                moved.list(),
                                passed.<Gap>list().stream()
                                        .filter(gap ->
                                                gap.nextReadable() > gap.walk().next())
                                        .toList(),
                                last)));
    }

    /** If the leader does not report where the gap ends, the gap is empty and the scan cannot skip it. */
    private Future<Gap> gap(PartitionWalk walk, String sentence) {
        return offsets.find(partition(walk), new OffsetQuery.EarliestReadable(walk.next()))
                .map(Problems::valueOf)
                .otherwise(walk.next())
                .map(next -> new Gap(walk, next, sentence + " The search skipped these records."));
    }

    private static Optional<Turn> turn(PartitionWalk walk, ReadPartition found) {
        int sizeBytes = found.batches().remaining();
        if (sizeBytes < Long.BYTES) {
            return Optional.empty();
        }
        walk.found(found.batches().getLong(found.batches().position()));
        BatchCursor cursor = new BatchCursor(walk.partition(), found, walk.next(), walk.wantedTo());
        return Optional.of(new Turn(walk, cursor, sizeBytes));
    }

    private Future<Moved> moved(PartitionWalk walk) {
        return offsets.find(partition(walk), new OffsetQuery.Earliest())
                .map(earliest -> new Moved(walk, Problems.valueOf(earliest)));
    }

    private PartitionRef partition(PartitionWalk walk) {
        return new PartitionRef(request.topic().id(), request.topic().name(), walk.partition(), -1);
    }
}
