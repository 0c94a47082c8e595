package io.millrace.cluster.rpc;

import io.millrace.common.BusAddress;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inter-broker RPC over the Vert.x event bus, with one address per broker and request type. A standalone broker uses it
 * too, on its local event bus.
 *
 * <p>Thread-safe because the maps are concurrent. Requests from other brokers are handled on the context that called
 * {@link #serve}.
 */
public final class EventBusPeerCalls implements PeerCalls {
    private static final Logger log = LoggerFactory.getLogger(EventBusPeerCalls.class);

    /** By then the other brokers have detected the failure and closed their connections to the lost broker. */
    private static final long LOST_PEER_GRACE_MS = 2_000;

    private final Vertx vertx;
    private final int nodeId;
    private final Map<Integer, InFlightPeerCalls> inFlightByNode = new ConcurrentHashMap<>();
    private final Map<String, Function<?, ?>> handlers = new ConcurrentHashMap<>();

    public EventBusPeerCalls(Vertx vertx, int nodeId) {
        this.vertx = vertx;
        this.nodeId = nodeId;
    }

    private static String address(int nodeId, PeerRequest<?, ?> kind) {
        return BusAddress.of("peer", nodeId) + "." + kind.name();
    }

    @Override
    public <Q, R> Future<Outcome<R>> call(int toNodeId, PeerRequest<Q, R> kind, Q question, long timeoutMs) {
        Promise<Outcome<R>> promise = ((ContextInternal) vertx.getOrCreateContext()).promise();
        inFlightByNode
                .computeIfAbsent(toNodeId, InFlightPeerCalls::new)
                .begin(promise)
                .ifPresent(call -> {
                    if (toNodeId == nodeId) {
                        callLocal(call, kind, question, timeoutMs);
                    } else {
                        callRemote(call, toNodeId, kind, question, timeoutMs);
                    }
                });
        return promise.future();
    }

    private <Q, R> void callLocal(InFlightPeerCalls.Call<R> call, PeerRequest<Q, R> kind, Q question, long timeoutMs) {
        long timer = vertx.setTimer(timeoutMs, late -> call.failWithoutResponse("timed out handling its own request"));
        invokeHandler(kind, question).onSuccess(answer -> {
            vertx.cancelTimer(timer);
            call.complete(answer);
        });
    }

    private <Q, R> void callRemote(
            InFlightPeerCalls.Call<R> call, int toNodeId, PeerRequest<Q, R> kind, Q question, long timeoutMs) {
        Buffer request;
        try {
            request = kind.encodeRequest(question);
        } catch (IOException | RuntimeException unwritable) {
            call.complete(encodingError(kind, unwritable));
            return;
        }
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeoutMs);
        vertx.eventBus()
                .<Buffer>request(address(toNodeId, kind), request, options)
                .onComplete(
                        message -> complete(call, kind, message.body()),
                        failure -> call.failWithoutResponse(reason(failure, timeoutMs)));
    }

    private static String reason(Throwable failure, long timeoutMs) {
        ReplyFailure kind =
                failure instanceof ReplyException reply ? reply.failureType() : ReplyFailure.RECIPIENT_FAILURE;
        return switch (kind) {
            case NO_HANDLERS -> "is not currently a member of the cluster";
            case TIMEOUT -> "did not respond within " + timeoutMs + " ms";
            default -> "did not respond: " + failure.getMessage();
        };
    }

    private static <R> void complete(InFlightPeerCalls.Call<R> call, PeerRequest<?, R> kind, Buffer answer) {
        try {
            call.complete(kind.decodeResponse(answer));
        } catch (IOException unreadable) {
            log.warn("Failed to decode an inter-broker response of type {}", kind.name(), unreadable);
            call.failWithoutResponse("sent a response that cannot be decoded");
        }
    }

    @Override
    public <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> answerer) {
        handlers.put(kind.name(), answerer);
        return vertx.eventBus()
                .<Buffer>consumer(address(nodeId, kind), message -> handleRequest(kind, message))
                .completion();
    }

    private <Q, R> void handleRequest(PeerRequest<Q, R> kind, Message<Buffer> message) {
        try {
            invokeHandler(kind, kind.decodeRequest(message.body())).onSuccess(outcome -> reply(kind, message, outcome));
        } catch (IOException unreadable) {
            log.warn("Failed to decode an inter-broker request of type {}", kind.name(), unreadable);
            reply(
                    kind,
                    message,
                    Outcome.refused(
                            Reason.UNSUPPORTED_VERSION,
                            "Broker " + nodeId + " cannot decode the request: " + unreadable.getMessage()));
        }
    }

    private <R> void reply(PeerRequest<?, R> kind, Message<Buffer> request, Outcome<R> outcome) {
        try {
            request.reply(kind.encodeResponse(outcome));
        } catch (IOException | RuntimeException unwritable) {
            request.fail(0, encodingError(kind, unwritable).error().message());
        }
    }

    private <R> Outcome<R> encodingError(PeerRequest<?, R> kind, Exception cause) {
        log.error("Failed to encode an inter-broker message of type {}", kind.name(), cause);
        return Outcome.refused(
                Reason.UNKNOWN_SERVER_ERROR,
                "Broker " + nodeId + " failed to encode a " + kind.name() + " message: " + cause.getMessage());
    }

    /** Never fails: an exception from the handler is logged and returned as an error. */
    @SuppressWarnings("unchecked") // serve() registered the handler for exactly this type.
    private <Q, R> Future<Outcome<R>> invokeHandler(PeerRequest<Q, R> kind, Q question) {
        Function<Q, Future<Outcome<R>>> answerer = (Function<Q, Future<Outcome<R>>>) handlers.get(kind.name());
        if (answerer == null) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.NODE_NOT_AVAILABLE,
                    "Broker " + nodeId + " is not yet serving " + kind.name() + " requests."));
        }
        return Future.succeededFuture(question).compose(answerer).recover(broken -> {
            if (broken instanceof RejectedExecutionException) { // Expected during a shutdown.
                return Future.succeededFuture(Outcome.refused(
                        Reason.NODE_NOT_AVAILABLE,
                        "Broker " + nodeId + " cannot serve the " + kind.name() + " request: " + broken.getMessage()));
            }
            log.error("Broker {} failed to handle an inter-broker request of type {}", nodeId, kind.name(), broken);
            return Future.succeededFuture(Outcome.refused(
                    Reason.UNKNOWN_SERVER_ERROR,
                    "Broker " + nodeId + " failed to handle the " + kind.name() + " request; see its log for details"));
        });
    }

    /**
     * Fails the calls to a broker that left the cluster or restarted. For a moment, new calls may still go out over a
     * connection that is about to break; they are failed too, instead of waiting for their timeout.
     */
    public void memberLost(int lostNodeId) {
        String why = "left the cluster before it responded";
        failCalls(lostNodeId, why);
        vertx.setTimer(LOST_PEER_GRACE_MS, later -> failCalls(lostNodeId, why));
    }

    /** Fails the calls to a broker that has lost its leaderships, and whose disk may never let it respond. */
    public void memberDemoted(int demotedNodeId) {
        failCalls(demotedNodeId, "was demoted before it responded");
    }

    private void failCalls(int lostNodeId, String why) {
        InFlightPeerCalls lane = inFlightByNode.get(lostNodeId);
        if (lane != null) {
            lane.failAll(why);
        }
    }
}
