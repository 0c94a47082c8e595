package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The one thread on which a broker plans, applies and exports, started by the first use. Thread-safe. It is never
 * interrupted: stopping fails the call that it waits for.
 */
public final class ResourceWorker {
    private static final int MAX_QUEUED = 4;
    private static final long IDLE_SECONDS = 60;
    private static final long STOP_TIMEOUT_SECONDS = 30;

    private final Context eventLoop;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_QUEUED),
            task -> new Thread(task, "millrace-resources"));
    private volatile Promise<?> awaited = Promise.promise();

    public ResourceWorker(Vertx vertx) {
        this.eventLoop = vertx.getOrCreateContext();
    }

    /** Runs a task on the thread. The future fails at once if too many tasks are waiting. */
    public <T> Future<T> run(Supplier<T> task) {
        Promise<T> result = Promise.promise();
        try {
            thread.execute(() -> {
                try {
                    requireRunning();
                    result.complete(task.get());
                } catch (RuntimeException failure) {
                    result.fail(failure);
                }
            });
        } catch (RejectedExecutionException full) {
            result.fail(new RequestRejectedException(
                    ProblemCode.THROTTLED, "This broker is busy with other resource files. Try again later."));
        }
        return result.future();
    }

    /** Makes a call on an event loop and waits for its result. Call only from a task. */
    public <T> T await(Supplier<Future<T>> call) {
        Promise<T> result = Promise.promise();
        awaited = result;
        requireRunning();
        eventLoop.runOnContext(begin ->
                Future.succeededFuture().compose(now -> call.get()).onComplete(result::tryComplete, result::tryFail));
        return result.future().await();
    }

    public boolean isStopped() {
        return thread.isShutdown();
    }

    private void requireRunning() {
        if (isStopped()) {
            throw stopping();
        }
    }

    private static RequestRejectedException stopping() {
        return new RequestRejectedException(Problems.of(
                new OperationError(Reason.SHUTTING_DOWN, "The broker is shutting down. Use another broker.")));
    }

    /** Fails the running and the waiting tasks, and waits until they have ended. */
    public void stop() throws InterruptedException, TimeoutException {
        thread.shutdown();
        awaited.tryFail(stopping());
        if (!thread.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException("a resource file is still being processed");
        }
    }
}
