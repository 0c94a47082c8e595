package io.millrace.partition.waiting;

import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.concurrent.LimitedExecutor;
import io.millrace.common.concurrent.Pacer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Runs a broker's background work on one set of threads. Each kind of work has a lane with its own limit on concurrent tasks, so a long
 * compaction cannot hold up a checkpoint. The lanes' limits bound the number of threads, and an idle thread ends after a minute.
 * Tasks that move data share the {@link BackgroundBudget}. Thread-safe.
 */
public final class BackgroundScheduler {
    private final Vertx vertx;
    private final BackgroundBudget budget;
    private final Executor threads;

    public BackgroundScheduler(Vertx vertx, BackgroundBudget budget) {
        this(vertx, budget, Executors.newCachedThreadPool(BackgroundScheduler::newThread));
    }

    public BackgroundScheduler(Vertx vertx, BackgroundBudget budget, Executor threads) {
        this.vertx = vertx;
        this.budget = budget;
        this.threads = threads;
    }

    private static Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "millrace-background");
        thread.setDaemon(true); // The users of the lanes drain them at shutdown.
        return thread;
    }

    public BackgroundBudget budget() {
        return budget;
    }

    /** Creates a lane. Its tasks start in order and complete on the context that submitted them. */
    public BlockingPool lane(String name, int maxConcurrent) {
        return lane(name, executor(maxConcurrent));
    }

    /** As {@link #lane}, for short tasks that compute. The lane pauses between them to stay within the CPU budget. */
    public BlockingPool pacedLane(String name, int maxConcurrent) {
        Executor lane = executor(maxConcurrent);
        return lane(
                name,
                task -> lane.execute(() -> {
                    Pacer pacer = budget.cpuPacer();
                    task.run();
                    pacer.pause();
                }));
    }

    private BlockingPool lane(String name, Executor lane) {
        return new BlockingPool(name, new BlockingPool.Threads() {
            @Override
            public <T> Future<T> run(Callable<T> work) {
                ContextInternal caller = (ContextInternal) vertx.getOrCreateContext();
                Promise<T> result = caller.promise();
                lane.execute(() -> complete(result, work));
                return result.future();
            }
        });
    }

    /** Creates a lane for code that does not use futures. */
    public Executor executor(int maxConcurrent) {
        return new LimitedExecutor(threads, maxConcurrent);
    }

    private static <T> void complete(Promise<T> result, Callable<T> work) {
        T value;
        try {
            value = work.call();
        } catch (Throwable failure) {
            result.fail(failure);
            return;
        }
        result.complete(value);
    }
}
