package io.millrace.feature.queues.partition;

import io.millrace.feature.queues.coordinator.SharePartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/**
 * The acknowledgements that wait for the DLQ records of their failed jobs. Once a worker has its response, retention can therefore
 * no longer take the content. Bounded by the requests in flight. Owned by its {@link ShareDeadLetterWriter}.
 */
final class DeadLetterWaits {
    /** Well below the time for which another broker waits for the response. */
    private static final long MAX_WAIT_MS = 2_000;

    private final Vertx vertx;
    private final SharePartition partition;
    private final List<Wait> waits = new ArrayList<>();

    private record Wait(long first, long last, Promise<Void> promise) {}

    DeadLetterWaits(Vertx vertx, SharePartition partition) {
        this.vertx = vertx;
        this.partition = partition;
    }

    /** Completes when no record of a range waits for the DLQ, when a write fails, or after a timeout. */
    Future<Void> await(long first, long last) {
        if (!partition.isArchiving(first, last)) {
            return Future.succeededFuture();
        }
        Wait wait = new Wait(first, last, Promise.promise());
        waits.add(wait);
        long timer = vertx.setTimer(MAX_WAIT_MS, due -> end(wait));
        return wait.promise().future().andThen(done -> vertx.cancelTimer(timer));
    }

    void onArchived() {
        waits.stream()
                .filter(wait -> !partition.isArchiving(wait.first(), wait.last()))
                .toList()
                .forEach(this::end);
    }

    void endAll() {
        List.copyOf(waits).forEach(this::end);
    }

    private void end(Wait wait) {
        waits.remove(wait);
        wait.promise().tryComplete();
    }
}
