package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.feature.tiering.runtime.TieredReads;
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
    private static final long HOPELESS_NANOS = 500_000_000;

    private final FetchCommand command;
    private final PartitionLookup lookup;
    private final ReplicaSelector nearer;
    private final Optional<TieredReads> tiered;
    private final Vertx vertx;
    private final Context context;
    private final BlockingPool coldReads;
    private final Clock clock;
    private final long deadlineNanos;
    private final Promise<List<Outcome<FetchedPartition>>> promise = Promise.promise();

    WaitingFetch(
            FetchCommand command,
            PartitionLookup lookup,
            ReplicaSelector nearer,
            Optional<TieredReads> tiered,
            Vertx vertx,
            Context context,
            BlockingPool coldReads,
            Clock clock) {
        this.command = command;
        this.lookup = lookup;
        this.nearer = nearer;
        this.tiered = tiered;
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
        FetchPass pass = new FetchPass(command, lookup, nearer, tiered);
        if (pass.readHot()) {
            decide(pass, timeIsUp);
            return;
        }
        Callable<Void> rest = () -> {
            pass.readCold();
            return null;
        };
        coldReads.run(rest).onComplete(done -> {
            if (done.succeeded()) {
                decide(pass, timeIsUp);
            } else {
                pass.abandon();
                promise.fail(done.cause());
            }
        });
    }

    private void decide(FetchPass pass, boolean timeIsUp) {
        long waitNanos = deadlineNanos - clock.nowNanos();
        if (timeIsUp || waitNanos <= 0 || pass.urgent() || pass.bytes() >= command.minBytes() || pass.count() == 0) {
            promise.complete(pass.outcomes());
            return;
        }
        long longestNanos = pass.hopeless() ? Math.min(waitNanos, HOPELESS_NANOS) : waitNanos;
        long missingBytes = command.minBytes() - pass.bytes();
        pass.abandon();
        new ParkedFetch(pass, command.isolation(), missingBytes, vertx, context, this::read)
                .begin(longestNanos / 1_000_000 + 1);
    }
}
