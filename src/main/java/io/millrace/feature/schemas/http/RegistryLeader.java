package io.millrace.feature.schemas.http;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Forwards registry writes from any broker to the registry leader, and retries on a leader change. The response is held
 * until the local replica has applied the write, so that clients read their own writes. Thread-safe because it has no
 * mutable state.
 */
final class RegistryLeader {
    private static final long ATTEMPT_TIMEOUT_MS = 10_000;
    private static final long TIMEOUT_NANOS = 30_000_000_000L;
    private static final long RETRY_BACKOFF_MS = 50;

    private final Vertx vertx;
    private final Clock clock;
    private final SchemaService schemas;
    private final ForwardedRequests forwarded;

    RegistryLeader(Vertx vertx, Clock clock, SchemaService schemas, ForwardedRequests forwarded) {
        this.vertx = vertx;
        this.clock = clock;
        this.schemas = schemas;
        this.forwarded = forwarded;
    }

    /**
     * Returns a handler whose requests run on the leader.
     *
     * @param name the handler name, which is the same on every broker
     * @param repeatable whether a request with an unknown outcome is safe to retry
     */
    ApiHandler onLeader(String name, boolean repeatable, ApiHandler handler) {
        forwarded.register(name, handler);
        forwarded.register(name + "-dry-run", handler); // Brokers of 1.0.0 send this name.
        return request -> write(
                repeatable || request.dryRun(), leader -> forwarded.onNode(leader, name, request, ATTEMPT_TIMEOUT_MS));
    }

    /**
     * Makes a change for the broker itself.
     *
     * @param call how another broker is asked, which serves it with the handler of the same name
     * @param here makes the change if this broker is the leader
     */
    <Q, R> Future<R> change(BrokerCall<Q, R> call, Q argument, boolean repeatable, Supplier<Future<R>> here) {
        return write(
                repeatable,
                leader -> leader == forwarded.nodeId()
                        ? here.get()
                        : forwarded.call(leader, call, argument, ATTEMPT_TIMEOUT_MS));
    }

    private <R> Future<R> write(boolean repeatable, Function<Integer, Future<R>> onLeader) {
        return send(repeatable, onLeader, clock.nowNanos() + TIMEOUT_NANOS)
                .compose(result -> schemas.currentView().map(known -> result));
    }

    private <R> Future<R> send(boolean repeatable, Function<Integer, Future<R>> onLeader, long deadlineNanos) {
        return schemas.leader()
                .map(RegistryLeader::requireLeader)
                .compose(onLeader)
                .transform(attempt -> {
                    ForwardResult fate = attempt.failed()
                            ? ForwardResult.of(attempt.cause())
                            : attempt.result() instanceof ApiReply reply
                                    ? ForwardResult.of(reply)
                                    : ForwardResult.ANSWERED;
                    boolean again = fate == ForwardResult.NOT_DONE || (fate == ForwardResult.UNKNOWN && repeatable);
                    if (again && clock.nowNanos() < deadlineNanos) {
                        return backOff().compose(over -> send(repeatable, onLeader, deadlineNanos));
                    }
                    if (fate == ForwardResult.UNKNOWN) {
                        return Future.failedFuture(
                                new RequestRejectedException(
                                        ProblemCode.REGISTRY_FORWARDING,
                                        "The registry leader did not respond. Check whether the change was applied before you retry."));
                    }
                    return attempt.succeeded()
                            ? Future.succeededFuture(attempt.result())
                            : Future.failedFuture(attempt.cause());
                });
    }

    private static int requireLeader(Outcome<Integer> leader) {
        if (leader instanceof Outcome.Done<Integer> done) {
            return done.value();
        }
        throw new RequestRejectedException(
                ProblemCode.NO_REGISTRY_LEADER, leader.error().message());
    }

    private Future<Void> backOff() {
        Promise<Void> over = Promise.promise();
        vertx.setTimer(RETRY_BACKOFF_MS, timer -> over.complete());
        return over.future();
    }

    /** The outcome of a forwarded request. */
    private enum ForwardResult {
        /** The leader responded, with a result or an error. */
        ANSWERED,
        /** There was no leader, or the broker was no longer the leader. */
        NOT_DONE,
        /** The leader may have applied the request, but no response arrived. */
        UNKNOWN;

        private static final Set<Integer> CODES_NOT_DONE =
                Set.of(ProblemCode.NO_REGISTRY_LEADER.code(), ProblemCode.NOT_READY.code());

        static ForwardResult of(ApiReply reply) {
            boolean failed = reply.status() >= 500;
            return failed && CODES_NOT_DONE.contains(reply.body().toJsonObject().getInteger("error_code"))
                    ? NOT_DONE
                    : ANSWERED;
        }

        static ForwardResult of(Throwable failure) {
            if (!(failure instanceof RequestRejectedException refused)) {
                return ANSWERED;
            }
            ProblemCode code = refused.problem().code();
            return code == ProblemCode.NODE_NOT_AVAILABLE
                    ? UNKNOWN
                    : CODES_NOT_DONE.contains(code.code()) ? NOT_DONE : ANSWERED;
        }
    }
}
