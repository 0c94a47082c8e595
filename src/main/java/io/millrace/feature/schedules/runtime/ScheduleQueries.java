package io.millrace.feature.schedules.runtime;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.schedules.delivery.Dispatcher;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.PendingRecords;
import io.millrace.feature.schedules.index.RecordLoader;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.log.record.CorruptRecordException;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lists and cancels the pending records of the partitions that this broker leads. Thread-safe. */
public final class ScheduleQueries {
    /** Bounds the wait for a delivery in flight. */
    private static final long CANCEL_TIMEOUT_MS = 10_000;

    private final Schedules schedules;

    /** The position of a record in a topic's order of delivery. Immutable. */
    public record Position(long dueMs, int partition, long offset) {
        public static final Comparator<Position> ORDER = Comparator.comparingLong(Position::dueMs)
                .thenComparingInt(Position::partition)
                .thenComparingLong(Position::offset);

        /** Returns the first place in one partition that is not before this position. */
        DueRecord startIn(int other) {
            return new DueRecord(dueMs, other == partition ? offset : other > partition ? 0 : Long.MAX_VALUE);
        }
    }

    /** Selects records from a position up to a due time, both inclusive, and with an ID if one is given. Immutable. */
    public record Selection(Position from, long toMs, Optional<String> id, int limit) {}

    public ScheduleQueries(Schedules schedules) {
        this.schedules = schedules;
    }

    /** Returns the state of the partitions that this broker leads. */
    public List<PartitionStatus> ledPartitions() {
        return schedules.statuses().stream().filter(PartitionStatus::isLeader).toList();
    }

    /** Returns the first selected records of some partitions, in the order of delivery. Reads only the index. */
    public Future<Outcome<List<Position>>> positions(TopicId topic, List<Integer> partitions, Selection selection) {
        List<Future<Outcome<List<Position>>>> found = partitions.stream()
                .map(number -> schedules.call(
                        new PartitionId(topic, number),
                        partition -> Future.succeededFuture(
                                partition.pending().map(pending -> select(pending, number, selection)))))
                .toList();
        return concat(found)
                .map(outcome -> outcome.map(all -> all.stream()
                        .sorted(Position.ORDER)
                        .limit(selection.limit())
                        .toList()));
    }

    private static List<Position> select(PendingRecords pending, int partition, Selection selection) {
        List<DueRecord> records = selection.id().isPresent()
                ? pending.withId(selection.id().get()).stream().toList()
                : pending.range(selection.from().startIn(partition), selection.toMs(), selection.limit());
        return records.stream()
                .map(due -> new Position(due.dueMs(), partition, due.offset()))
                .filter(at -> Position.ORDER.compare(at, selection.from()) >= 0 && at.dueMs() <= selection.toMs())
                .toList();
    }

    /** Some of the requested records that are still pending, and the requests that remain. Immutable. */
    public record Loaded(List<ScheduledRecord> records, List<DueRecord> remaining) {}

    /** Reads a bounded amount of records, so that deliveries continue between two calls. */
    public Future<Outcome<Loaded>> load(PartitionId id, List<DueRecord> wanted) {
        return schedules.call(id, partition -> Future.succeededFuture(load(partition, wanted)));
    }

    private static Outcome<Loaded> load(ScheduledPartition partition, List<DueRecord> wanted) {
        return partition.pending().flatMap(pending -> {
            List<DueRecord> current = wanted.stream()
                    .filter(due -> pending.at(due.offset()).isPresent())
                    .toList();
            try {
                List<ScheduledRecord> records = new RecordLoader(partition.log()).take(current);
                return Outcome.done(new Loaded(records, current.subList(records.size(), current.size())));
            } catch (IOException | CorruptRecordException unreadable) {
                return Outcome.refused(
                        Reason.STORAGE_ERROR,
                        "Failed to read a pending record of "
                                + partition.hosted().topicPartition() + ": " + unreadable.getMessage());
            }
        });
    }

    /** Returns the records that {@link #cancel} would cancel. */
    public Future<Outcome<List<DueRecord>>> canceledBy(PartitionId id, Instruction.Cancel request) {
        return schedules.call(id, partition -> Future.succeededFuture(partition.canceledBy(request)));
    }

    /** Cancels records of a partition, and returns them. */
    public Future<Outcome<List<DueRecord>>> cancel(PartitionId id, Instruction.Cancel request) {
        return schedules
                .call(id, partition -> {
                    Outcome<Dispatcher> leading = partition.leaderDispatcher();
                    return leading instanceof Outcome.Done<Dispatcher> done
                            ? done.value().cancel(request)
                            : Future.succeededFuture(leading.map(none -> List.<DueRecord>of()));
                })
                .timeout(CANCEL_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.succeededFuture(
                                Outcome.refused(
                                        Reason.TIMED_OUT,
                                        "The cancellation is waiting for a delivery in flight, and may still take effect. Retry the request."))
                        : Future.failedFuture(failure));
    }

    private static <T> Future<Outcome<List<T>>> concat(List<Future<Outcome<List<T>>>> parts) {
        return Future.all(parts).map(all -> {
            List<T> items = new ArrayList<>();
            for (Future<Outcome<List<T>>> part : parts) {
                if (!(part.result() instanceof Outcome.Done<List<T>> done)) {
                    return part.result();
                }
                items.addAll(done.value());
            }
            return Outcome.done(items);
        });
    }
}
