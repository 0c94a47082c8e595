package io.millrace.cluster.rpc;

import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.function.Function;

/**
 * RPC to other brokers by node ID. All implementations are thread-safe.
 *
 * <ol>
 * <li>A call completes exactly once, on the calling context, within its timeout. The result is either the remote
 *     response or a local error: NODE_NOT_AVAILABLE if the broker is down or does not respond, THROTTLED if too many
 *     calls to it are in flight.
 * <li>A call that returned an error may have been executed anyway, or may still be executed later.
 * <li>A call to the local broker is made directly, without serialization.
 * <li>The returned future never fails.
 * </ol>
 */
public interface PeerCalls {
    /** Sends a request to a broker. */
    <Q, R> Future<Outcome<R>> call(int nodeId, PeerRequest<Q, R> kind, Q question, long timeoutMs);

    /** Registers the handler for a request type. Each type has at most one. */
    <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> answerer);
}
