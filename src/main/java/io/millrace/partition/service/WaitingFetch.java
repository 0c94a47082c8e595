package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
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
            ReplicaSelector replicaSelector,
            Optional<ReadSource> readSource,
            Vertx vertx,
            Context context,
            BlockingPool coldReads,
            Clock clock) {
        this.command = command;
        this.lookup = lookup;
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
            pass.countTraffic();
            promise.complete(pass.outcomes());
            return;
        }
        long longestNanos = pass.needsErrorBackoff() ? Math.min(waitNanos, ERROR_BACKOFF_NANOS) : waitNanos;
        long missingBytes = command.minBytes() - pass.bytes();
        pass.release();
        new ParkedFetch(pass, command.isolation(), missingBytes, vertx, context, this::read)
                .begin(longestNanos / 1_000_000 + 1);
    }
}
