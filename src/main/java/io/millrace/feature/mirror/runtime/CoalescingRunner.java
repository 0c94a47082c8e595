package io.millrace.feature.mirror.runtime;

import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * Runs a recurring task, never concurrently. A request during a run is served by a later run; at most one run is
 * queued. Confined to one context.
 */
final class CoalescingRunner {
    private Future<Void> round = Future.succeededFuture();
    private boolean waiting;

    /** Completes with a round that begins now or later; never fails. */
    Future<Void> next(Supplier<Future<Void>> work) {
        if (round.isComplete()) {
            round = work.get().otherwiseEmpty();
        } else if (!waiting) {
            waiting = true;
            round = round.compose(before -> {
                waiting = false;
                return work.get().otherwiseEmpty();
            });
        }
        return round;
    }
}
