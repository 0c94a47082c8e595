package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Outcome;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.access.CallerHeaders;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards HTTP requests to the broker that owns their target, so that any broker can accept them, and carries each
 * {@link BrokerCall}. Thread-safe because the maps are concurrent.
 */
public final class ForwardedRequests {
    private static final Logger log = LoggerFactory.getLogger(ForwardedRequests.class);

    private final PeerCalls peers;
    private final int nodeId;
    private final AclAuthorizer access;
    private final Map<String, ApiHandler> handlers = new ConcurrentHashMap<>();
    private final Map<BrokerCall<?, ?>, BiFunction<?, CallerPermissions, ?>> callHandlers = new ConcurrentHashMap<>();

    /** @param access authorizes the callers of requests forwarded by other brokers */
    public ForwardedRequests(PeerCalls peers, int nodeId, AclAuthorizer access) {
        this.access = access;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /** Returns this broker's node ID. */
    public int nodeId() {
        return nodeId;
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        return peers.serve(ForwardRpc.KIND, call -> {
            ApiHandler handler = handlers.get(call.handler());
            return handler == null
                    ? Future.succeededFuture(Outcome.done(new Problem(
                                    ProblemCode.NOT_READY,
                                    "Broker " + nodeId + " is not ready to handle " + call.handler() + " requests.")
                            .toReply()))
                    : invoke(handler, received(call)).map(Outcome::done);
        });
    }

    /** The calls that a broker makes for itself have no caller. */
    private ApiRequest received(ForwardRpc call) {
        Caller caller = CallerHeaders.read(call.headers());
        return new ApiRequest(
                HttpMethod.valueOf(call.method()),
                call.target(),
                call.path(),
                call.query(),
                call.headers(),
                call.body(),
                caller.principal().isEmpty() ? CallerPermissions.INTERNAL : CallerPermissions.of(caller, access));
    }

    private static Future<ApiReply> invoke(ApiHandler handler, ApiRequest request) {
        return Future.succeededFuture(request)
                .compose(handler::handle)
                .otherwise(failure -> problemOf(request.method() + " " + request.target(), failure)
                        .toReply(request.errorFormat()));
    }

    private static Problem problemOf(String what, Throwable failure) {
        if (failure instanceof RequestRejectedException refused) {
            return refused.problem();
        }
        log.error("{} failed", what, failure);
        return new Problem(
                ProblemCode.INTERNAL, "The request failed with an internal error. See the broker log for details.");
    }

    /**
     * Returns a handler that forwards each request to the broker that {@code owner} selects.
     *
     * @param name the handler name, which is the same on every broker
     * @param timeoutMs the timeout for the other broker's response
     */
    public ApiHandler byOwner(
            String name, Function<ApiRequest, Future<Integer>> owner, long timeoutMs, ApiHandler handler) {
        handlers.put(name, handler);
        return request -> owner.apply(request)
                .compose(node -> node == nodeId ? handler.handle(request) : onNode(node, name, request, timeoutMs));
    }

    /** Like {@link #byOwner}, for the handler that a route declares next. */
    public UnaryOperator<ApiHandler> toOwner(String name, Function<ApiRequest, Future<Integer>> owner, long timeoutMs) {
        return handler -> byOwner(name, owner, timeoutMs, handler);
    }

    /** Runs a request on the given broker, which may be this one. */
    public Future<ApiReply> onNode(int node, String name, ApiRequest request, long timeoutMs) {
        ApiHandler own = handlers.get(name);
        if (node == nodeId && own != null) {
            return invoke(own, request);
        }
        return peers.call(node, ForwardRpc.KIND, ForwardRpc.of(name, request), timeoutMs)
                .map(Problems::valueOf);
    }

    /** Registers a handler that other brokers can call by name. */
    public void register(String name, ApiHandler handler) {
        handlers.put(name, handler);
    }

    /** Registers this broker's handler of a call. */
    public <Q, R> void register(BrokerCall<Q, R> call, BiFunction<Q, CallerPermissions, Future<R>> handler) {
        callHandlers.put(call, handler);
        handlers.put(
                call.name(),
                request -> handler.apply(call.argumentOf(request), request.permissions())
                        .map(call::reply));
    }

    /** Makes a call for the broker itself, which has all permissions. */
    public <Q, R> Future<R> call(int node, BrokerCall<Q, R> call, Q argument, long timeoutMs) {
        return call(node, call, argument, CallerPermissions.INTERNAL, timeoutMs);
    }

    /** Calls a broker, which may be this one. Every failure is a {@link RequestRejectedException}. */
    @SuppressWarnings("unchecked") // register() stored the handler for exactly this call.
    public <Q, R> Future<R> call(
            int node, BrokerCall<Q, R> call, Q argument, CallerPermissions caller, long timeoutMs) {
        var own = (BiFunction<Q, CallerPermissions, Future<R>>) callHandlers.get(call);
        Future<R> result = node == nodeId && own != null
                ? Future.succeededFuture(argument).compose(value -> own.apply(value, caller))
                : peers.call(node, ForwardRpc.KIND, call.message(argument, caller.caller()), timeoutMs)
                        .map(outcome -> call.resultOf(Problems.valueOf(outcome)));
        return result.recover(
                failure -> Future.failedFuture(new RequestRejectedException(problemOf(call.name(), failure))));
    }
}
