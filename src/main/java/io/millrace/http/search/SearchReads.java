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

/** Reads batches for the walks of one search, wherever they are led. Owned by the event loop of its search. */
final class SearchReads {
    /** What one read holds in memory, but for a batch that alone is larger. */
    static final int READ_BYTES = 1 << 20;
    /** Partitions that are read at once. */
    static final int PARTITIONS_AT_ONCE = 32;

    private static final int MIN_PARTITION_BYTES = READ_BYTES / PARTITIONS_AT_ONCE;
    private static final int MAX_PARTITION_BYTES = 256 << 10;

    private final SearchRequest request;
    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private final int partitionBytes;

    /**
     * What became of a read.
     *
     * @param turns what was found; empty where there was nothing
     * @param moved walks whose next records were deleted, with where the log begins now
     * @param gaps records that nobody can read, to be passed over
     * @param problem why a partition could not be read
     */
    record Found(List<Turn> turns, List<Moved> moved, List<Gap> gaps, Optional<Problem> problem) {}

    /** A walk in front of which records were deleted, by retention or by somebody. */
    record Moved(PartitionWalk walk, long logStartOffset) {}

    /** A walk in front of which records are in the object store and cannot be read there. */
    record Gap(PartitionWalk walk, long nextReadable, String sentence) {}

    SearchReads(SearchRequest request, RoutedReads reads, RoutedOffsets offsets, int partitions) {
        this.request = request;
        this.reads = reads;
        this.offsets = offsets;
        this.partitionBytes =
                Math.max(MIN_PARTITION_BYTES, Math.min(MAX_PARTITION_BYTES, READ_BYTES / Math.max(1, partitions)));
    }

    /** Bytes that are read of one partition at a time. */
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

    /** Without an end where the node that leads the partition does not tell it. */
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
