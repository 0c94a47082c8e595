package io.millrace.tiering;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** Lets so many chunks be on their way at a time, and the others wait in their order. Owned by the context of {@link ChunkLoads}. */
final class ChunkTurns {
    private final Context control;
    private final int most;
    private final Deque<Promise<Void>> waiting = new ArrayDeque<>();
    private int underWay;

    ChunkTurns(Context control, int most) {
        this.control = control;
        this.most = most;
    }

    /** Starts a load when it is its turn. */
    <T> Future<T> run(Supplier<Future<T>> load) {
        return turn().compose(now -> load.get()).onComplete(done -> passOn());
    }

    /** The same for one that does something else when it has waited so long. */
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

    /** Whether a chunk that is wanted now has to wait for others. */
    boolean isBusy() {
        return underWay >= most;
    }

    /** How many wait; the caller bounds that. */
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

    /** In a task of its own: thousands that fail at once, as in a node that stops, would else call each other. */
    private void passOn() {
        Promise<Void> next = waiting.poll();
        if (next == null) {
            underWay--;
        } else {
            control.runOnContext(later -> next.complete());
        }
    }
}
