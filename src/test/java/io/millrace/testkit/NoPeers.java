package io.millrace.testkit;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.function.Function;

/** The RPC of a broker that is alone. Any use of it fails the test. */
public final class NoPeers implements PeerCalls {
    @Override
    public <Q, R> Future<Outcome<R>> call(int nodeId, PeerRequest<Q, R> kind, Q request, long timeoutMs) {
        throw new AssertionError("there is no broker " + nodeId);
    }

    @Override
    public <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> handler) {
        throw new AssertionError("no other broker sends requests");
    }
}
