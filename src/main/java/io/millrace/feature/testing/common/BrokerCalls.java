package io.millrace.feature.testing.common;

import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/**
 * Typed calls to one broker or to all. Unlike in a scatter-gather query, the error of any broker fails the call.
 * Thread-safe because it has no state of its own.
 */
public final class BrokerCalls {
    private static final long TIMEOUT_MS = 40_000;

    private final ForwardedRequests forwarded;
    private final ClusterView cluster;

    public BrokerCalls(ForwardedRequests forwarded, ClusterView cluster) {
        this.forwarded = forwarded;
        this.cluster = cluster;
    }

    public int nodeId() {
        return forwarded.nodeId();
    }

    /** Serves a call on this broker. Its argument and result travel as JSON. */
    public <Q, R> Call<Q, R> serve(String name, Class<Q> argument, Class<R> result, Function<Q, Future<R>> handler) {
        BrokerCall<Q, R> call = BrokerCall.of("testing-" + name, argument, result);
        forwarded.register(call, (value, caller) -> handler.apply(value));
        return new Call<>(call);
    }

    /** Like {@link #serve}, for a handler that returns at once. */
    public <Q, R> Call<Q, R> serveSync(String name, Class<Q> argument, Class<R> result, Function<Q, R> handler) {
        return serve(name, argument, result, value -> Future.succeededFuture(handler.apply(value)));
    }

    /** One kind of call. Immutable. */
    public final class Call<Q, R> {
        private final BrokerCall<Q, R> call;

        private Call(BrokerCall<Q, R> call) {
            this.call = call;
        }

        public Future<R> on(int nodeId, Q argument) {
            return forwarded.call(nodeId, call, argument, TIMEOUT_MS);
        }

        /** Calls the brokers that are up, and completes once all calls have ended. */
        public Future<List<R>> onAll(Q argument) {
            return Future.join(cluster.image().reachableBrokers().stream()
                            .map(broker -> on(broker.nodeId(), argument))
                            .toList())
                    .map(all -> all.list());
        }
    }
}
