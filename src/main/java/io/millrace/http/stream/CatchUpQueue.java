package io.millrace.http.stream;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Lets the lagging streams of one event loop read one at a time, with a poll of the sockets in between. Turning a large read into
 * events takes milliseconds, and a thousand streams would otherwise keep the loop from all other clients. Confined to that loop;
 * each stream is queued at most once.
 */
final class CatchUpQueue {
    /** The pause between the reads of streams that wait for each other. */
    private static final long PAUSE_MS = 1;

    private final Vertx vertx;
    private final Queue<Runnable> reads = new ArrayDeque<>();

    private CatchUpQueue(Vertx vertx) {
        this.vertx = vertx;
    }

    /** The queue of the calling event loop. */
    static CatchUpQueue current(Vertx vertx) {
        Context context = vertx.getOrCreateContext();
        CatchUpQueue queue = context.get(CatchUpQueue.class);
        if (queue == null) {
            queue = new CatchUpQueue(vertx);
            context.put(CatchUpQueue.class, queue);
        }
        return queue;
    }

    /** Completes when the caller may read. */
    Future<Void> turn() {
        Promise<Void> turn = Promise.promise();
        reads.add(turn::complete);
        if (reads.size() == 1) {
            vertx.timer(1, TimeUnit.NANOSECONDS).onSuccess(polled -> runNext()); // Any timer waits for the next poll.
        }
        return turn.future();
    }

    private void runNext() {
        try {
            reads.element().run();
        } finally {
            reads.remove();
            if (!reads.isEmpty()) {
                vertx.setTimer(PAUSE_MS, timer -> runNext());
            }
        }
    }
}
