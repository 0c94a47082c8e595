package io.millrace.feature.tiering.runtime;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Limits the number of concurrent chunk downloads and queues the rest in FIFO order. Confined to the context of {@link
 * ChunkLoader}.
 */
final class ChunkDownloadLimiter {
    private final Context control;
    private final int maxConcurrent;
    private final Deque<Promise<Void>> waiting = new ArrayDeque<>();
    private int inFlight;

    ChunkDownloadLimiter(Context control, int maxConcurrent) {
        this.control = control;
        this.maxConcurrent = maxConcurrent;
    }

    /** Starts the load when a slot is free. */
    <T> Future<T> run(Supplier<Future<T>> load) {
        return acquireSlot().compose(now -> load.get()).onComplete(done -> releaseSlot());
    }

    /** Starts the load when a slot is free, or runs {@code instead} if none is free within {@code mostWaitMs}. */
    <T> Future<T> run(Supplier<Future<T>> load, long mostWaitMs, Supplier<Future<T>> instead) {
        if (!isBusy()) {
            return run(load);
        }
        Promise<Void> turn = Promise.promise();
        waiting.add(turn);
        long timer = control.owner().setTimer(mostWaitMs, late -> {
            if (waiting.remove(turn)) {
                turn.fail("timed out waiting for a download slot");
            }
        });
        return turn.future()
                .compose(
                        now -> {
                            control.owner().cancelTimer(timer);
                            return load.get().onComplete(done -> releaseSlot());
                        },
                        late -> instead.get());
    }

    /** Returns whether a new download would have to queue. */
    boolean isBusy() {
        return inFlight >= maxConcurrent;
    }

    /** Returns the queue length. The caller is responsible for bounding it. */
    int waiting() {
        return waiting.size();
    }

    private Future<Void> acquireSlot() {
        if (!isBusy()) {
            inFlight++;
            return Future.succeededFuture();
        }
        Promise<Void> turn = Promise.promise();
        waiting.add(turn);
        return turn.future();
    }

    /**
     * Hands the slot over in a separate task. Otherwise thousands of loads that fail at once, as during shutdown, would
     * recurse.
     */
    private void releaseSlot() {
        Promise<Void> next = waiting.poll();
        if (next == null) {
            inFlight--;
        } else {
            control.runOnContext(later -> next.complete());
        }
    }
}
