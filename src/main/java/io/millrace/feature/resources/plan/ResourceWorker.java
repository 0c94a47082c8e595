package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.concurrent.ExecutorLane;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs the plans, applies and exports of a broker, one at a time. Thread-safe. A task is never
 * interrupted: stopping fails the call that it waits for.
 */
public final class ResourceWorker {
    private static final int MAX_QUEUED = 4;
    private static final long STOP_TIMEOUT_SECONDS = 30;

    private final Context eventLoop;
    private final ExecutorLane lane;
    private final Semaphore capacity = new Semaphore(1 + MAX_QUEUED);
    private volatile Promise<?> awaited = Promise.promise();

    /** @param threads must run one task at a time, and not on a Vert.x thread, where a future cannot be awaited */
    public ResourceWorker(Vertx vertx, Executor threads) {
        this.lane = new ExecutorLane(threads);
        this.eventLoop = vertx.getOrCreateContext();
    }

    /** Runs a task in the lane. The future fails at once if too many tasks are waiting. */
    public <T> Future<T> run(Supplier<T> task) {
        if (!capacity.tryAcquire()) {
            return Future.failedFuture(new RequestRejectedException(
                    ProblemCode.THROTTLED, "This broker is busy with other resource files. Try again later."));
        }
        Promise<T> result = Promise.promise();
        try {
            lane.execute(() -> {
                try {
                    requireRunning();
                    result.complete(task.get());
                } catch (RuntimeException failure) {
                    result.fail(failure);
                } finally {
                    capacity.release();
                }
            });
        } catch (RejectedExecutionException stopped) {
            capacity.release();
            result.fail(stopping());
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
        return lane.isShutdown();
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
        lane.shutdown();
        awaited.tryFail(stopping());
        if (!lane.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException("a resource file is still being processed");
        }
    }
}
