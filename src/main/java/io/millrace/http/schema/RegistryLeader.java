package io.millrace.http.schema;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.service.schema.SchemaService;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Set;

/**
 * Brings what changes the registry to the node that leads it, from any node, and looks for the next leader when that one is gone. The
 * answer leaves this node when its own copy knows of the change, so that a client finds here what it has done here. Thread-safe
 * because it has no mutable state.
 */
final class RegistryLeader {
    private static final long ATTEMPT_MS = 10_000;
    private static final long PATIENCE_NANOS = 30_000_000_000L;
    private static final long PAUSE_MS = 50;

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
     * A handler whose requests the leader answers.
     *
     * @param name of the handler, the same on every node
     * @param repeatable whether a request that may have been done can simply be sent again
     */
    ApiHandler byLeader(String name, boolean repeatable, ApiHandler handler) {
        forwarded.register(name, handler);
        return request -> send(name, repeatable, request, clock.nowNanos() + PATIENCE_NANOS)
                .compose(reply -> schemas.current().map(known -> reply));
    }

    private Future<ApiReply> send(String name, boolean repeatable, ApiRequest request, long deadlineNanos) {
        return schemas.leader()
                .map(RegistryLeader::known)
                .compose(leader -> forwarded.onNode(leader, name, request, ATTEMPT_MS))
                .transform(attempt -> {
                    Fate fate = attempt.succeeded() ? Fate.of(attempt.result()) : Fate.of(attempt.cause());
                    boolean again = fate == Fate.NOT_DONE || (fate == Fate.UNKNOWN && repeatable);
                    if (again && clock.nowNanos() < deadlineNanos) {
                        return pause().compose(over -> send(name, repeatable, request, deadlineNanos));
                    }
                    if (fate == Fate.UNKNOWN) {
                        return Future.failedFuture(
                                new RequestRefused(
                                        ProblemCode.REGISTRY_FORWARDING,
                                        "The registry leader did not respond. Check whether the change was applied before you retry."));
                    }
                    return attempt.succeeded()
                            ? Future.succeededFuture(attempt.result())
                            : Future.failedFuture(attempt.cause());
                });
    }

    private static int known(Outcome<Integer> leader) {
        if (leader instanceof Outcome.Done<Integer> done) {
            return done.value();
        }
        throw new RequestRefused(
                ProblemCode.NO_REGISTRY_LEADER,
                ((Outcome.Refused<Integer>) leader).refusal().message());
    }

    private Future<Void> pause() {
        Promise<Void> over = Promise.promise();
        vertx.setTimer(PAUSE_MS, timer -> over.complete());
        return over.future();
    }

    /** What has become of a request. */
    private enum Fate {
        /** The leader has answered, whatever it said. */
        ANSWERED,
        /** There was no leader, or the node that was asked does not lead any more. */
        NOT_DONE,
        /** The leader may have done it, and could not say so. */
        UNKNOWN;

        private static final Set<Integer> CODES_NOT_DONE =
                Set.of(ProblemCode.NO_REGISTRY_LEADER.code(), ProblemCode.NOT_READY.code());

        static Fate of(ApiReply reply) {
            boolean failed = reply.status() >= 500;
            return failed && CODES_NOT_DONE.contains(reply.body().toJsonObject().getInteger("error_code"))
                    ? NOT_DONE
                    : ANSWERED;
        }

        static Fate of(Throwable failure) {
            if (!(failure instanceof RequestRefused refused)) {
                return ANSWERED;
            }
            ProblemCode code = refused.problem().code();
            return code == ProblemCode.NODE_NOT_AVAILABLE
                    ? UNKNOWN
                    : CODES_NOT_DONE.contains(code.code()) ? NOT_DONE : ANSWERED;
        }
    }
}
