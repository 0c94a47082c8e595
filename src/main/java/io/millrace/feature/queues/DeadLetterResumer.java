package io.millrace.feature.queues;

import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.feature.queues.coordinator.ListArchiving;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.http.AsyncLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Resumes the DLQ writes that a restart or failover has interrupted, even if the group has no consumer. A leader writes them once it
 * loads the share partition, which a request for its counts makes it do. Immutable.
 */
record DeadLetterResumer(Vertx vertx, CoordinatorDirectory<ShareEvent> shards, LeaderCounts leaders) {
    private static final long INTERVAL_MS = 10_000;

    /** Checks periodically until the broker stops. The next check repeats what has failed. */
    void start() {
        vertx.setTimer(INTERVAL_MS, due -> resume().onComplete(done -> start()));
    }

    private Future<Void> resume() {
        return AsyncLoop.forEach(
                shards.all(),
                shard -> shard.submit(new ListArchiving())
                        .compose(listed -> listed.fold(
                                keys -> AsyncLoop.forEach(keys, leaders::counts),
                                error -> Future.<Void>succeededFuture())));
    }
}
