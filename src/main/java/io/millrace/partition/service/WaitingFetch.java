package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * One fetch from its first read to its response. It reads, parks while there is too little data, and reads again from
 * scratch when woken.
 *
 * <p>Owned by the caller's context, where every step runs except cold reads, which run on a worker.
 */
final class WaitingFetch {
    /** Kafka consumers retry such errors immediately. This delay prevents a busy loop. */
    private static final long ERROR_BACKOFF_NANOS = 500_000_000;

    private final FetchCommand command;
    private final PartitionLookup lookup;
    private final LeadershipCheck leadership;
    private final ReplicaSelector replicaSelector;
    private final Optional<ReadSource> readSource;
    private final Vertx vertx;
    private final Context context;
    private final BlockingPool coldReads;
    private final Clock clock;
    private final long deadlineNanos;
    private final Promise<List<Outcome<FetchedPartition>>> promise = Promise.promise();

    WaitingFetch(
            FetchCommand command,
            PartitionLookup lookup,
            LeadershipCheck leadership,
            ReplicaSelector replicaSelector,
            Optional<ReadSource> readSource,
            Vertx vertx,
            Context context,
            BlockingPool coldReads,
            Clock clock) {
        this.command = command;
        this.lookup = lookup;
        this.leadership = leadership;
        this.replicaSelector = replicaSelector;
        this.readSource = readSource;
        this.vertx = vertx;
        this.context = context;
        this.coldReads = coldReads;
        this.clock = clock;
        this.deadlineNanos = clock.nowNanos() + command.maxWaitMs() * 1_000_000L;
    }

    Future<List<Outcome<FetchedPartition>>> outcomes() {
        return promise.future();
    }

    /** Reads, then responds or parks. Runs on {@link #context}. */
    void read(boolean timeIsUp) {
        FetchPass pass = new FetchPass(command, lookup, replicaSelector, readSource);
        if (pass.readHot()) {
            respondOrPark(pass, timeIsUp);
            return;
        }
        Callable<Void> rest = () -> {
            pass.readCold();
            return null;
        };
        coldReads.run(rest).onComplete(done -> {
            if (done.succeeded()) {
                respondOrPark(pass, timeIsUp);
            } else {
                pass.release();
                promise.fail(done.cause());
            }
        });
    }

    private void respondOrPark(FetchPass pass, boolean timeIsUp) {
        long waitNanos = deadlineNanos - clock.nowNanos();
        if (timeIsUp
                || waitNanos <= 0
                || pass.mustRespondNow()
                || pass.bytes() >= command.minBytes()
                || pass.count() == 0) {
            respond(pass);
            return;
        }
        long longestNanos = pass.needsErrorBackoff() ? Math.min(waitNanos, ERROR_BACKOFF_NANOS) : waitNanos;
        long missingBytes = command.minBytes() - pass.bytes();
        pass.release();
        new ParkedFetch(pass, command.isolation(), missingBytes, vertx, context, this::read)
                .begin(longestNanos / 1_000_000 + 1);
    }

    /** A replaced leader lacks the records of its successor, so only a confirmed one may reject a reader's position. */
    private void respond(FetchPass pass) {
        pass.countTraffic();
        if (pass.rejectedPositions().isEmpty()) {
            promise.complete(pass.outcomes());
            return;
        }
        Future.all(pass.rejectedPositions().stream()
                        .map(index -> confirm(pass, index))
                        .toList())
                .map(confirmed -> pass.outcomes())
                .onComplete(promise);
    }

    private Future<?> confirm(FetchPass pass, int index) {
        return leadership
                .verify(
                        pass.partition(index).orElseThrow(),
                        pass.seen(index).orElseThrow().leaderEpoch())
                .andThen(verified ->
                        verified.result().ifPresent(error -> pass.outcomes().set(index, new Outcome.Refused<>(error))));
    }
}
