package io.millrace.cluster.rpc;

import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * RPC to one broker, to several, or with a {@link PeerSplit} to those that serve the parts of a request. All implementations are thread-safe.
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

    /** Sends a request to the broker that a lookup found, such as a partition's leader, or returns the lookup's error. */
    default <Q, R> Future<Outcome<R>> call(Outcome<Integer> broker, PeerRequest<Q, R> kind, Q request, long timeoutMs) {
        return broker instanceof Outcome.Done<Integer> found
                ? call(found.value(), kind, request, timeoutMs)
                : Future.succeededFuture(broker.propagate());
    }

    /** Sends a request to several brokers, and returns the responses in the order of their node IDs. Brokers whose call failed are missing. */
    default <Q, R> Future<Map<Integer, R>> callEach(
            Collection<Integer> nodeIds, PeerRequest<Q, R> kind, Q request, long timeoutMs) {
        return gather(
                nodeIds,
                nodeId -> call(nodeId, kind, request, timeoutMs)
                        .map(outcome -> outcome.fold(Optional::of, error -> Optional.empty())));
    }

    /** Like {@link #callEach}, for calls that give an empty result if they fail. */
    static <R> Future<Map<Integer, R>> gather(
            Collection<Integer> nodeIds, Function<Integer, Future<Optional<R>>> call) {
        Map<Integer, Future<Optional<R>>> calls = new HashMap<>();
        nodeIds.forEach(nodeId -> calls.put(nodeId, call.apply(nodeId)));
        return Future.all(List.copyOf(calls.values())).map(all -> {
            Map<Integer, R> responses = new TreeMap<>();
            calls.forEach((nodeId, done) -> done.result().ifPresent(response -> responses.put(nodeId, response)));
            return responses;
        });
    }

    /** Registers the handler for a request type. Each type has at most one. */
    <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> answerer);
}
