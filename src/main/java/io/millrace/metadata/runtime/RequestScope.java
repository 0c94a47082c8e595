package io.millrace.metadata.runtime;

import io.millrace.common.ChangeOutcomes;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.SystemClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.context.storage.AccessMode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ties the metadata commands of a request to that request. A command that has not been proposed when the request times
 * out, or when the client disconnects, is never committed. Once one of its changes is committed, a request continues
 * without its client, so that a procedure of several changes is not left half done.
 *
 * <p>The scope is local data of the handler's Vert.x context, so it covers every callback and use case of the handler. It
 * ends with the handler's result, and background work that the request has started goes on without it. Thread-safe.
 */
public final class RequestScope {
    /** The timeout of a request that has none. */
    public static final long NO_TIMEOUT = 0;

    /** Every request gets this long, also if its client does not wait for the response. */
    private static final long MIN_WAIT_MS = 1_000;

    /** A command expires this long before its client gives up, so that the client still receives the error. */
    private static final long RESPONSE_MARGIN_MS = 500;

    private static final long DISCONNECT_CHECK_MS = 100;

    private final long timeoutMs;
    private final BooleanSupplier disconnected;
    private final long startMs = SystemClock.INSTANCE.monotonicMs();
    private volatile boolean halfDone;

    /** @param timeoutMs how long the client waits; zero or negative if that is unknown */
    public RequestScope(long timeoutMs, BooleanSupplier disconnected) {
        this.timeoutMs = timeoutMs;
        this.disconnected = disconnected;
    }

    /** Calls the handler of the request, on a duplicate of the caller's context. A caller without a context has no connection that could end. */
    public <T> Future<T> call(Supplier<Future<T>> handler) {
        ContextInternal caller = ContextInternal.current();
        if (caller == null) {
            return handler.get();
        }
        ContextInternal scoped = caller.duplicate();
        ConcurrentMap<Object, Object> locals = new ConcurrentHashMap<>(Map.of(RequestScope.class, this));
        scoped.putLocal(ContextInternal.LOCAL_MAP, AccessMode.CONCURRENT, locals);
        ContextInternal previous = scoped.beginDispatch();
        try {
            Promise<T> result = caller.promise();
            Future.succeededFuture()
                    .compose(start -> handler.get())
                    .andThen(ended -> locals.remove(RequestScope.class))
                    .onComplete(result);
            return result.future();
        } finally {
            scoped.endDispatch(previous);
        }
    }

    private static @Nullable RequestScope current() {
        ContextInternal context = ContextInternal.current();
        Map<Object, Object> locals = context == null ? null : context.getLocal(ContextInternal.LOCAL_MAP);
        return locals == null ? null : (RequestScope) locals.get(RequestScope.class);
    }

    /** Returns how long the current request may take in all; {@link Long#MAX_VALUE} if there is no limit. */
    public static long allowedMs() {
        RequestScope scope = current();
        return scope == null || scope.timeoutMs <= NO_TIMEOUT ? Long.MAX_VALUE : scope.limitMs();
    }

    private long limitMs() {
        return Math.max(MIN_WAIT_MS, timeoutMs - RESPONSE_MARGIN_MS);
    }

    /** Makes a command expire with the current request, if there is one. */
    static void attach(Vertx vertx, PendingCommand<?> command, Future<?> result, Supplier<String> whyWaiting) {
        RequestScope scope = current();
        if (scope != null) {
            command.onCommit(() -> scope.halfDone = true);
            scope.watch(vertx, result, () -> command.expire(expired(whyWaiting.get())));
        }
    }

    /** Tells the current request, if there is one, that it changes something other than metadata, such as a group or a log. */
    public static void onOtherChange() {
        RequestScope scope = current();
        if (scope != null) {
            scope.halfDone = true;
        }
    }

    private boolean isAbandoned() {
        return !halfDone && disconnected.getAsBoolean();
    }

    private void watch(Vertx vertx, Future<?> result, Runnable expire) {
        long ageMs = SystemClock.INSTANCE.monotonicMs() - startMs;
        long leftMs = limitMs() - ageMs;
        if ((timeoutMs > NO_TIMEOUT && leftMs <= 0) || (ageMs >= MIN_WAIT_MS && isAbandoned())) {
            expire.run();
            return;
        }
        long check = vertx.setPeriodic(Math.max(1, MIN_WAIT_MS - ageMs), DISCONNECT_CHECK_MS, tick -> {
            if (isAbandoned()) {
                expire.run();
            }
        });
        result.onComplete(ended -> vertx.cancelTimer(check));
        if (timeoutMs > NO_TIMEOUT) {
            long timeout = vertx.setTimer(leftMs, due -> expire.run());
            result.onComplete(ended -> vertx.cancelTimer(timeout));
        }
    }

    private static OperationError expired(String whyWaiting) {
        return new OperationError(
                Reason.TIMED_OUT, "The request timed out while " + whyWaiting + ". " + ChangeOutcomes.NOT_APPLIED);
    }
}
