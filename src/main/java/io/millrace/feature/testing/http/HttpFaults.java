package io.millrace.feature.testing.http;

import io.millrace.feature.testing.fault.FaultAction;
import io.millrace.feature.testing.fault.FaultTable;
import io.millrace.feature.testing.fault.InstalledFault;
import io.millrace.feature.testing.reset.ResetGate;
import io.millrace.http.ApiReply;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Endpoint;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Applies faults to the requests of the application API. Thread-safe because it has no state of its own. */
public record HttpFaults(FaultTable faults, ResetGate gate) implements RouteTable.Interceptor {
    private static final long CHECK_INTERVAL_MS = 5;
    private static final int FIRST_ERROR = 400;

    /** The HTTP/2 error code INTERNAL_ERROR. */
    private static final long STREAM_ERROR = 2;

    @Override
    public Future<ApiReply> intercept(RoutingContext context, Endpoint endpoint, Supplier<Future<ApiReply>> next) {
        List<InstalledFault> matching = faults.active().stream()
                .filter(fault -> HttpFaultRules.matches(fault.rule(), endpoint, context))
                .toList();
        return applyFirst(matching.iterator(), context, next);
    }

    private Future<ApiReply> applyFirst(
            Iterator<InstalledFault> candidates, RoutingContext context, Supplier<Future<ApiReply>> next) {
        if (!candidates.hasNext()) {
            return next.get();
        }
        InstalledFault fault = candidates.next();
        Context eventLoop = context.vertx().getOrCreateContext();
        if (fault.rule().action() == FaultAction.LOSE_ACK) {
            // A request that failed has no acknowledgment to lose.
            return next.get()
                    .compose(reply -> reply.status() >= FIRST_ERROR
                            ? Future.succeededFuture(reply)
                            : claim(fault, eventLoop)
                                    .compose(hit -> hit ? disconnect(fault, context) : Future.succeededFuture(reply)));
        }
        return claim(fault, eventLoop)
                .compose(hit -> hit ? apply(fault, context, next) : applyFirst(candidates, context, next));
    }

    /** Completes on the request's event loop, also if another broker counts the hits. */
    private static Future<Boolean> claim(InstalledFault fault, Context eventLoop) {
        Promise<Boolean> hit = Promise.promise();
        fault.claim().onComplete(claimed -> eventLoop.runOnContext(back -> hit.handle(claimed)));
        return hit.future();
    }

    private Future<ApiReply> apply(InstalledFault fault, RoutingContext context, Supplier<Future<ApiReply>> next) {
        return switch (fault.rule().action()) {
            case ERROR ->
                fail(
                        fault,
                        HttpFaultRules.error(Objects.requireNonNull(fault.rule().error())));
            case DELAY -> delay(fault, context, next);
            case DISCONNECT -> disconnect(fault, context);
            default -> throw new IllegalArgumentException(fault.rule().action() + " does not act before a request");
        };
    }

    /** A request from before a reset must not take effect after it. */
    private Future<ApiReply> delay(InstalledFault fault, RoutingContext context, Supplier<Future<ApiReply>> next) {
        long resets = gate.count();
        BooleanSupplier waiting = fault.startDelay();
        return AsyncLoop.whileTrue(() -> waiting.getAsBoolean()
                        ? context.vertx().timer(CHECK_INTERVAL_MS).map(true)
                        : Future.succeededFuture(false))
                .compose(over -> gate.count() == resets && !isAbandonedStream(context)
                        ? next.get()
                        : disconnect(fault, context));
    }

    /** Other requests take effect although their client has timed out, which is what its retry has to cope with. */
    private static boolean isAbandonedStream(RoutingContext context) {
        return context.response().closed() && context.normalizedPath().endsWith("/stream");
    }

    /** With HTTP/2, it ends only the request's stream, so that one hit fails one request. */
    private static Future<ApiReply> disconnect(InstalledFault fault, RoutingContext context) {
        Future<Void> closed = context.response().closed()
                ? Future.succeededFuture()
                : context.request().version() == HttpVersion.HTTP_2
                        ? context.response().reset(STREAM_ERROR)
                        : context.request().connection().close();
        return closed.transform(done -> fail(fault, ProblemCode.NOT_READY));
    }

    private static Future<ApiReply> fail(InstalledFault fault, ProblemCode code) {
        return Future.failedFuture(
                new RequestRejectedException(code, "The request failed because of injected fault " + fault.id() + "."));
    }
}
