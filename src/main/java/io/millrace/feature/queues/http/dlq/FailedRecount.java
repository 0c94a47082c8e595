package io.millrace.feature.queues.http.dlq;

import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.dlq.ResolvedDeadLetters.Mark;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.feature.queues.partition.LeaderCounts.Failure;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problems;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the failed jobs of queues whose leaders have not confirmed a discard or a copy. Nothing shows whether such a leader has
 * subtracted the jobs, so its count is lowered to the jobs that the DLQ still lists, by at most those in doubt. That can be repeated.
 * Confined to the context that resolves DLQ records, and counts one DLQ at a time.
 */
final class FailedRecount {
    private static final int MAX_RECORDS_AT_ONCE = 10_000;

    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final FailedCounts counts;

    /** The number of redrives and discards in progress, by DLQ. */
    private final Map<TopicId, Integer> resolving = new HashMap<>();

    /** The DLQ that is being counted, until a redrive or a discard makes the result unusable. */
    private @Nullable TopicId counting;

    FailedRecount(DeadLetterReader reads, DeadLetterLedger ledger, FailedCounts counts) {
        this.reads = reads;
        this.ledger = ledger;
        this.counts = counts;
    }

    /** Runs a redrive or a discard, during which the ledger and the leaders disagree. */
    <T> Future<T> excluding(TopicRegistration dlq, Supplier<Future<T>> resolve) {
        if (dlq.id().equals(counting)) {
            counting = null;
        }
        resolving.merge(dlq.id(), 1, Integer::sum);
        return Future.succeededFuture()
                .compose(begin -> resolve.get())
                .andThen(done -> resolving.computeIfPresent(dlq.id(), (id, count) -> count == 1 ? null : count - 1));
    }

    /** Settles the unconfirmed records of a partition. After a failure, it must be called again. */
    Future<Void> settle(TopicRegistration dlq, int partition) {
        return AsyncLoop.whileTrue(() -> {
            counting = resolving.containsKey(dlq.id()) ? null : dlq.id();
            return ledger.load(dlq, partition).compose(marks -> {
                List<Long> offsets = new ArrayList<>();
                for (long offset = marks.next(marks.startOffset(), Mark.UNCONFIRMED);
                        offset < Long.MAX_VALUE && offsets.size() < MAX_RECORDS_AT_ONCE;
                        offset = marks.next(offset + 1, Mark.UNCONFIRMED)) {
                    offsets.add(offset);
                }
                return offsets.isEmpty()
                        ? Future.succeededFuture(false)
                        : settle(dlq, partition, offsets).map(true);
            });
        });
    }

    private Future<?> settle(TopicRegistration dlq, int partition, List<Long> offsets) {
        Map<ShareKey, Failure> inDoubt = new HashMap<>();
        DeadLetterScan unconfirmed = scan(dlq, partition, offsets).withResolved();
        Map<Mark, List<Long>> last = Map.of(Mark.RELEASED, offsets, Mark.DISCARDED, offsets);
        return requireUndisturbed(dlq)
                .compose(idle -> forEachJob(
                        unconfirmed,
                        (key, failure) -> inDoubt.merge(
                                key,
                                failure,
                                (first, next) -> new Failure(first.offset(), first.jobs() + next.jobs()))))
                .compose(found -> surplus(dlq, inDoubt.keySet()))
                .compose(surplus -> requireUndisturbed(dlq).map(surplus))
                .compose(surplus -> AsyncLoop.forEach(inDoubt.entrySet(), each -> {
                    long jobs = Math.min(each.getValue().jobs(), surplus.getOrDefault(each.getKey(), 0L));
                    return jobs > 0
                            ? dismiss(
                                    each.getKey(),
                                    List.of(new Failure(each.getValue().offset(), jobs)))
                            : Future.succeededFuture();
                }))
                .compose(lowered -> ledger.mark(dlq, partition, last, 0));
    }

    /** Returns how many more failed jobs each leader counts than the DLQ lists, as of one moment. */
    private Future<Map<ShareKey, Long>> surplus(TopicRegistration dlq, Set<ShareKey> keys) {
        List<Long> ends = new ArrayList<>();
        DeadLetterScan listed = scan(dlq, 0, List.of()).only(record -> record.offset() < ends.get(record.partition()));
        // An empty dismissal waits until the earlier ones are stored.
        return AsyncLoop.forEach(keys, key -> dismiss(key, List.of()))
                .compose(stored -> failedJobs(keys))
                .compose(before -> AsyncLoop.forEach(
                                IntStream.range(0, dlq.partitions().size())
                                        .boxed()
                                        .toList(),
                                partition -> reads.span(dlq, partition).map(span -> ends.add(span.end())))
                        .compose(found -> failedJobs(keys))
                        .compose(after -> after.equals(before)
                                ? Future.succeededFuture(after)
                                : Future.failedFuture("more jobs have failed meanwhile")))
                .compose(failed -> forEachJob(
                                listed,
                                (key, failure) -> failed.computeIfPresent(key, (same, jobs) -> jobs - failure.jobs()))
                        .map(failed));
    }

    private Future<Map<ShareKey, Long>> failedJobs(Set<ShareKey> keys) {
        Map<ShareKey, Long> failed = new HashMap<>();
        return AsyncLoop.forEach(
                        keys,
                        key -> counts.leaders()
                                .counts(key)
                                .map(Problems::valueOf)
                                .compose(report -> {
                                    report.ifPresent(found ->
                                            failed.put(key, found.counts().failed()));
                                    return report.map(LeaderCounts.Report::archiving)
                                                            .orElse(0L)
                                                    == 0
                                            ? Future.succeededFuture()
                                            : Future.failedFuture("some failed jobs are not in the DLQ yet");
                                }))
                .map(failed);
    }

    private Future<?> dismiss(ShareKey key, List<Failure> failures) {
        return counts.leaders().dismiss(key, failures).map(Problems::valueOf);
    }

    private Future<Void> requireUndisturbed(TopicRegistration dlq) {
        return dlq.id().equals(counting)
                ? Future.succeededFuture()
                : Future.failedFuture("records are being redriven or discarded");
    }

    /** @param offsets empty for all records of all partitions */
    private DeadLetterScan scan(TopicRegistration dlq, int partition, List<Long> offsets) {
        Map<Integer, TreeSet<Long>> chosen = offsets.isEmpty() ? Map.of() : Map.of(partition, new TreeSet<>(offsets));
        DeadLetterSelection selection = new DeadLetterSelection(chosen, "", true, Long.MAX_VALUE);
        return new DeadLetterScan(
                reads, ledger, dlq, selection, selection.compiled(), Long.MAX_VALUE, ScanCaller.withoutDeadline());
    }

    private Future<?> forEachJob(DeadLetterScan scan, BiConsumer<ShareKey, Failure> action) {
        return scan.run(page -> {
            counts.byQueue(page.deadLetters(), offset -> true)
                    .forEach((key, failures) -> failures.forEach(failure -> action.accept(key, failure)));
            return Future.succeededFuture(true);
        });
    }
}
