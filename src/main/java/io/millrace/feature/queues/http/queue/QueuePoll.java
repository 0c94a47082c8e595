package io.millrace.feature.queues.http.queue;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.http.queue.QueueMessages.QueueRecord;
import io.millrace.feature.queues.http.queue.WaitingReceives.Result;
import io.millrace.feature.queues.http.queue.WaitingReceives.Wakeup;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.http.ApiRequest;
import io.millrace.http.AsyncLoop;
import io.millrace.http.PollDeadline;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.app.AppRecordWriter;
import io.millrace.log.record.RecordReader;
import io.millrace.service.consume.Resets;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One receive request. It visits the leaders in turn, because concurrent fetches could acquire more records than the client
 * asked for, and releasing those would count as a delivery. Confined to the request's event loop.
 */
final class QueuePoll {
    private static final int FETCH_BYTES = 1 << 20;

    /** Concurrent requests start at the same partition for this long, so that their acknowledgements share state writes. */
    private static final int ORDER_INTERVAL_MS = 20;

    /** A request that waits this long relies on the watches of an idle queue, instead of fetching when it begins and ends. */
    private static final int LONG_WAIT_MS = 5_000;

    private final Clock clock;
    private final Vertx vertx;
    private final WaitingReceives waiting;
    private final RoutedShares shares;
    private final ReceivedJobs jobs;
    private final Receipt.Owner owner;
    private final String client;
    private final int maxRecords;
    private final PollDeadline deadline;
    private final boolean waitsLong;
    private final Resets resets;

    /** The number of resets that had ended when the request began. */
    private final long resetCount;

    /** Whether a reset has made the latest round fail. The request then waits for the topic to be created again. */
    private boolean interrupted;

    /** A partition's error in the latest round. */
    private Optional<OperationError> error = Optional.empty();

    /** Whether the latest round found offsets without a record, which may be followed by records. */
    private boolean skippedGaps;

    /** Whether the latest round visited all leaders. */
    private boolean visitedAll;

    /** The queue of the latest round. */
    private @Nullable QueueId latest;

    private boolean canceled;
    private Promise<Optional<Wakeup>> wakeup = Promise.promise();

    QueuePoll(
            Vertx vertx,
            Clock clock,
            WaitingReceives waiting,
            RoutedShares shares,
            ReceivedJobs jobs,
            ApiRequest request,
            int maxRecords,
            PollDeadline deadline,
            Resets resets) {
        this.clock = clock;
        this.vertx = vertx;
        this.waiting = waiting;
        this.shares = shares;
        this.jobs = jobs;
        this.owner = Receipt.Owner.of(request);
        this.client = Receipt.Owner.clientName(request);
        this.maxRecords = maxRecords;
        this.deadline = deadline;
        this.waitsLong = deadline.remainingMs() > LONG_WAIT_MS;
        this.resets = resets;
        this.resetCount = resets.count() - (resets.isInProgress() ? 1 : 0);
    }

    /** Stops acquiring records, because the client has disconnected. */
    void cancel() {
        canceled = true;
        wakeup.tryComplete(Optional.empty());
    }

    /** @param queue returns the joined queue before each round */
    Future<List<QueueRecord>> run(Supplier<Future<QueueId>> queue, AppRecordWriter writer) {
        return round(queue, OptionalInt.empty())
                .compose(first -> AsyncLoop.whileTrue(() -> isFinished()
                        ? Future.succeededFuture(false)
                        : next(queue).map(true)))
                .compose(done -> {
                    if (jobs.count() == 0 && !wasReset()) {
                        Problems.throwIfPresent(
                                jobs.oversized().or(() -> error)); // The queue is not known to be empty.
                    }
                    // A new task has no reference to the batches, so their memory is free for converting a large
                    // record.
                    return jobs.bytes() > LargeRecordPermit.LARGE_BYTES
                            ? vertx.timer(1).compose(later -> jobs.convert(writer))
                            : jobs.convert(writer);
                });
    }

    private boolean isFinished() {
        return canceled
                || jobs.count() > 0
                || jobs.oversized().isPresent()
                || (deadline.remainingMs() <= 0 && (interrupted || (visitedAll && !skippedGaps)));
    }

    private boolean wasReset() {
        return resets.count() > resetCount;
    }

    /** Waits for the next round. The one at the deadline visits all leaders, so that an empty response is proven. */
    private Future<?> next(Supplier<Future<QueueId>> queue) {
        if (interrupted) {
            return deadline.pause().compose(paused -> round(queue, OptionalInt.empty()));
        }
        if (skippedGaps) {
            return round(queue, OptionalInt.empty());
        }
        Promise<Optional<Wakeup>> promise = ((ContextInternal) vertx.getOrCreateContext()).promise();
        wakeup = promise;
        long timer = vertx.setTimer(Math.max(1, deadline.remainingMs()), due -> promise.tryComplete(Optional.empty()));
        waiting.add(Objects.requireNonNull(latest), promise);
        return promise.future().compose(woken -> {
            vertx.cancelTimer(timer);
            return woken.isEmpty()
                    ? round(queue, OptionalInt.empty())
                    : round(queue, OptionalInt.of(woken.get().leader()))
                            .andThen(
                                    done -> woken.get().handled().complete(done.failed() ? Result.PROGRESS : result()));
        });
    }

    private Result result() {
        if (interrupted || skippedGaps || isFinished()) {
            return Result.PROGRESS;
        }
        return error.isPresent() ? Result.ERROR : Result.EMPTY;
    }

    private Future<Void> round(Supplier<Future<QueueId>> queue, OptionalInt onlyLeader) {
        interrupted = false;
        return queue.get().compose(current -> round(current, onlyLeader)).recover(failure -> {
            interrupted = wasReset()
                    && failure instanceof RequestRejectedException rejected
                    && rejected.problem().code() != ProblemCode.NOT_ALLOWED;
            return interrupted ? Future.succeededFuture() : Future.failedFuture(failure);
        });
    }

    private Future<Void> round(QueueId queue, OptionalInt onlyLeader) {

        jobs.startRound();
        latest = queue;
        error = Optional.empty();
        skippedGaps = false;
        visitedAll = onlyLeader.isEmpty();
        if (visitedAll && waitsLong && waiting.isIdle(queue)) {
            return Future.succeededFuture();
        }
        List<PartitionId> partitions = new ArrayList<>(queue.partitions());
        long seed = new SplittableRandom(clock.monotonicMs() / ORDER_INTERVAL_MS).nextLong();
        Collections.shuffle(partitions, new Random(seed)); // No backlog may starve another partition.
        Map<Integer, List<PartitionId>> leaders = shares.byLeader(partitions);
        onlyLeader.ifPresent(leader -> leaders.keySet().retainAll(Set.of(leader)));
        Iterator<List<PartitionId>> next = leaders.values().iterator();
        return AsyncLoop.whileTrue(
                () -> canceled || !next.hasNext() || jobs.count() >= maxRecords || jobs.bytes() >= FETCH_BYTES
                        ? Future.succeededFuture(false)
                        : fetch(queue, next.next()).map(true));
    }

    private Future<?> fetch(QueueId queue, List<PartitionId> partitions) {
        return shares.shareFetch(
                        new SessionlessShareRequest(queue.groupId(), owner.id(), client, partitions, Map.of()),
                        RoutedShares.fetchParams(0, FETCH_BYTES, maxRecords - jobs.count()))
                .compose(fetched -> {
                    error = error.or(() -> fetched.acknowledged().values().stream()
                            .flatMap(Optional::stream)
                            .findFirst());
                    Map<PartitionId, List<Acknowledgement>> unsent = new HashMap<>();
                    fetched.partitions()
                            .forEach(partition -> unsent.put(partition.partitionId(), take(queue, partition)));
                    unsent.values().removeIf(List::isEmpty);
                    // If this fails, their locks expire.
                    return unsent.isEmpty()
                            ? Future.succeededFuture()
                            : shares.shareFetch(
                                    new SessionlessShareRequest(queue.groupId(), owner.id(), client, List.of(), unsent),
                                    ShareFetchParams.NOTHING);
                });
    }

    /** Returns the acknowledgements of the offsets that the client does not get. */
    private List<Acknowledgement> take(QueueId queue, RoutedShares.AcquiredPartition partition) {
        List<Acknowledgement> unsent = new ArrayList<>();
        boolean[] admitted = {true};
        Set<Long> rest;
        try {
            rest = partition.forEachRecord(
                    queue.topic(),
                    bytes -> admitted[0] = jobs.admits(bytes),
                    (record, deliveries) -> jobs.add(queue, record, deliveries).ifPresent(unsent::add),
                    offset -> unsent.add(jobs.refuse(
                            queue,
                            partition.partitionId().partition(),
                            offset,
                            "more than " + RecordReader.MAX_DECODED_HEADERS + " headers")));
        } finally {
            jobs.releaseUnusedPermit();
        }
        Set<Long> gaps = admitted[0] ? rest : Set.of();
        if (!admitted[0]) {
            rest.stream().sorted().forEach(offset -> unsent.add(Acknowledgement.unsent(offset, offset)));
        }
        skippedGaps |= unsent.stream().anyMatch(returned -> returned.type() == AcknowledgeType.REJECT);
        if (!unsent.isEmpty()) {
            error = Optional.of(jobs.shortage()); // Reported only if the request gets no record.
        }
        gaps.forEach(offset -> unsent.add(new Acknowledgement(offset, offset, AcknowledgeType.GAP)));
        skippedGaps |= !gaps.isEmpty();
        return unsent;
    }
}
