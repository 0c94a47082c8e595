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
    private final int most;
    private final Deque<Promise<Void>> waiting = new ArrayDeque<>();
    private int underWay;

    ChunkDownloadLimiter(Context control, int most) {
        this.control = control;
        this.most = most;
    }

    /** Starts the load when a slot is free. */
    <T> Future<T> run(Supplier<Future<T>> load) {
        return turn().compose(now -> load.get()).onComplete(done -> passOn());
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
                            return load.get().onComplete(done -> passOn());
                        },
                        late -> instead.get());
    }

    /** Returns whether a new download would have to queue. */
    boolean isBusy() {
        return underWay >= most;
    }

    /** Returns the queue length. The caller is responsible for bounding it. */
    int waiting() {
        return waiting.size();
    }

    private Future<Void> turn() {
        if (!isBusy()) {
            underWay++;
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
    private void passOn() {
        Promise<Void> next = waiting.poll();
        if (next == null) {
            underWay--;
        } else {
            control.runOnContext(later -> next.complete());
        }
    }
}
