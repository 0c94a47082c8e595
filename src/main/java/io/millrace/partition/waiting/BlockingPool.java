package io.millrace.partition.waiting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A small thread pool for blocking file I/O that can be drained. Closing Vert.x interrupts its workers, and an
 * interrupt closes a file channel for all of its users, so a broker drains its pools first.
 *
 * <p>Thread-safe because the user count is atomic. Invariant: once the count reaches zero it stays zero, and no task
 * runs.
 */
public final class BlockingPool {
    private final String name;
    private final Threads threads;
    private final Promise<Void> drained = Promise.promise();

    /** The number of accepted, unfinished tasks, plus one until the pool is drained. */
    private final AtomicInteger refCount = new AtomicInteger(1);

    private volatile boolean draining;

    /** Runs a task, and completes its future on the caller's context. */
    interface Threads {
        <T> Future<T> run(Callable<T> work);
    }

    /**
     * Creates a Vert.x worker pool, for work that requests wait for. Other work uses a {@link BackgroundScheduler#lane}. Callers
     * must bound the number of tasks that they queue.
     */
    public BlockingPool(Vertx vertx, String name, int threads) {
        this(name, unordered(vertx.createSharedWorkerExecutor(name, threads)));
    }

    BlockingPool(String name, Threads threads) {
        this.name = name;
        this.threads = threads;
    }

    private static Threads unordered(WorkerExecutor workers) {
        return new Threads() {
            @Override
            public <T> Future<T> run(Callable<T> work) {
                return workers.executeBlocking(work, false);
            }
        };
    }

    /**
     * Runs a task on one of the threads, in no particular order. The future fails immediately if the pool is draining.
     */
    public <T> Future<T> run(Callable<T> work) {
        if (!enter()) {
            return rejected();
        }
        try {
            return threads.run(() -> runAndLeave(work));
        } catch (RejectedExecutionException closed) {
            leave();
            return rejected();
        }
    }

    private <T> Future<T> rejected() {
        return Future.failedFuture(
                new RejectedExecutionException(name + " is not accepting tasks, because the broker is shutting down"));
    }

    private <T> T runAndLeave(Callable<T> work) throws Exception {
        try {
            return work.call();
        } finally {
            leave();
        }
    }

    private boolean enter() {
        return !draining && refCount.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    private void leave() {
        if (refCount.decrementAndGet() == 0) {
            drained.complete();
        }
    }

    /** Rejects new tasks, and completes when the last running one has ended. Call only once. */
    public Future<Void> drain() {
        draining = true;
        leave();
        return drained.future();
    }
}
