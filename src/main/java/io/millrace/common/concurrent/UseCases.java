package io.millrace.common.concurrent;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.context.storage.AccessMode;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Runs an administrative use case on a virtual thread, so that it reads from top to bottom. Each has a Vert.x context
 * of its own, which inherits the caller's local data. Its callbacks and the use cases that it starts share that
 * context, and run only while it waits. Stateless.
 *
 * <p>A use case is not on the event loop of its caller, so it may use only what is thread-safe, and any state can
 * change while it waits. Produce, fetch, replication, job delivery and state machines never run here.
 */
public final class UseCases {
    private UseCases() {}

    /** Ends a use case with an expected error, which {@link #attempt} turns back into a value. */
    public static final class Rejection extends RuntimeException {
        private final OperationError error;

        public Rejection(OperationError error) {
            super(error.message(), null, false, false);
            this.error = error;
        }

        public Rejection(OperationError.Reason reason, String message) {
            this(new OperationError(reason, message));
        }

        public OperationError error() {
            return error;
        }
    }

    /** Starts a use case. The result completes on the caller's context, and fails with whatever the steps throw. */
    public static <T extends @Nullable Object> Future<T> run(Vertx vertx, Callable<T> steps) {
        ContextInternal caller = (ContextInternal) vertx.getOrCreateContext();
        ContextInternal context = caller.threadingModel() == ThreadingModel.VIRTUAL_THREAD ? caller : fork(caller);
        return caller.future(result -> context.runOnContext(started -> {
            try {
                result.complete(steps.call());
            } catch (Throwable failure) {
                result.fail(failure);
            }
        }));
    }

    /** Starts a use case that ends at its first {@link Rejection}. */
    public static <T> Future<Outcome<T>> attempt(Vertx vertx, Callable<T> steps) {
        return run(vertx, () -> {
            try {
                return Outcome.done(steps.call());
            } catch (Rejection rejection) {
                return new Outcome.Refused<>(rejection.error);
            }
        });
    }

    /** Suspends the use case until a future completes. Throws its failure as it is, or a {@link Rejection} if the broker stops. */
    public static <T extends @Nullable Object> T await(Future<T> future) {
        ContextInternal context = ContextInternal.current();
        if (context == null || context.threadingModel() != ThreadingModel.VIRTUAL_THREAD) {
            throw new IllegalStateException("Only a use case may wait for a future");
        }
        Promise<T> result = Promise.promise();
        future.onComplete(result::tryComplete, result::tryFail);
        // Vert.x waits for its virtual threads when it closes, and many futures never complete after that.
        CloseFuture closing = context.owner().closeFuture();
        Closeable stop = closed -> {
            result.tryFail(new Rejection(OperationError.Reason.SHUTTING_DOWN, "The broker is shutting down."));
            closed.succeed();
        };
        if (!closing.add(stop)) {
            stop.close(Promise.promise());
        }
        try {
            return result.future().await();
        } finally {
            closing.remove(stop);
        }
    }

    /** Waits for an operation, and ends the {@link #attempt} with its error if it has one. */
    public static <T> T require(Future<Outcome<T>> operation) {
        return require(await(operation));
    }

    /** Returns a value, or ends the {@link #attempt} with the error. */
    public static <T> T require(Outcome<T> outcome) {
        return outcome.orElseThrow(Rejection::new);
    }

    /** Ends the {@link #attempt} if a check has found an error. */
    public static void rejectIf(Optional<OperationError> error) {
        if (error.isPresent()) {
            throw new Rejection(error.get());
        }
    }

    private static ContextInternal fork(ContextInternal caller) {
        ContextInternal forked = caller.owner()
                .contextBuilder()
                .withThreadingModel(ThreadingModel.VIRTUAL_THREAD)
                .withEventLoop(caller.nettyEventLoop())
                .withClassLoader(caller.classLoader())
                .build();
        forked.putLocal(ContextInternal.LOCAL_MAP, AccessMode.CONCURRENT, caller.getLocal(ContextInternal.LOCAL_MAP));
        return forked;
    }
}
