package io.millrace.metadata.runtime;

import io.millrace.common.ChangeOutcomes;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.SystemClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Ties the metadata commands that a handler submits to its request. A command that has not been proposed when the request
 * times out, or when the client disconnects, is never committed. The scope covers the call of the handler and the steps that it passes to {@link #carry}, so background work that a request starts does not end with it. Confined to the event loop of the request.
 */
public final class RequestScope {
    /** The timeout of a request that has none. */
    public static final long NO_TIMEOUT = 0;

    /** Every request gets this long, also if its client does not wait for the response. */
    private static final long MIN_WAIT_MS = 1_000;

    /** A command expires this long before its client gives up, so that the client still receives the error. */
    private static final long RESPONSE_MARGIN_MS = 500;

    private static final long DISCONNECT_CHECK_MS = 100;
    private static final ThreadLocal<RequestScope> CURRENT = new ThreadLocal<>();

    private final long timeoutMs;
    private final BooleanSupplier disconnected;
    private final long startMs = SystemClock.INSTANCE.monotonicMs();

    /** @param timeoutMs how long the client waits; zero or negative if that is unknown */
    public RequestScope(long timeoutMs, BooleanSupplier disconnected) {
        this.timeoutMs = timeoutMs;
        this.disconnected = disconnected;
    }

    /** Calls the handler of the request. */
    public <T> T call(Supplier<T> handler) {
        RequestScope outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return handler.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Returns a step that runs in the caller's scope, for a request that submits its change after an asynchronous check. */
    public static <T, R> Function<T, R> carry(Function<T, R> step) {
        RequestScope scope = CURRENT.get();
        return scope == null ? step : input -> scope.call(() -> step.apply(input));
    }

    /** Returns how long the request that this thread is handling may take in all; {@link Long#MAX_VALUE} if there is no limit. */
    public static long allowedMs() {
        RequestScope scope = CURRENT.get();
        return scope == null || scope.timeoutMs <= NO_TIMEOUT ? Long.MAX_VALUE : scope.limitMs();
    }

    private long limitMs() {
        return Math.max(MIN_WAIT_MS, timeoutMs - RESPONSE_MARGIN_MS);
    }

    /** Makes a command expire with the request that this thread is handling, if there is one. */
    static void attach(Vertx vertx, PendingCommand<?> command, Future<?> result, Supplier<String> whyWaiting) {
        RequestScope scope = CURRENT.get();
        if (scope != null) {
            scope.watch(vertx, result, () -> command.expire(expired(whyWaiting.get())));
        }
    }

    private void watch(Vertx vertx, Future<?> result, Runnable expire) {
        long ageMs = SystemClock.INSTANCE.monotonicMs() - startMs;
        long leftMs = limitMs() - ageMs;
        if ((timeoutMs > NO_TIMEOUT && leftMs <= 0) || (ageMs >= MIN_WAIT_MS && disconnected.getAsBoolean())) {
            expire.run();
            return;
        }
        long check = vertx.setPeriodic(Math.max(1, MIN_WAIT_MS - ageMs), DISCONNECT_CHECK_MS, tick -> {
            if (disconnected.getAsBoolean()) {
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
