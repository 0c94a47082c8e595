package io.millrace.cluster.quota;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterView;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.security.quota.ClientQuotas.Share;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.security.quota.QuotaSharing;
import io.millrace.cluster.quota.QuotaDemandRpc.Demands;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Sends this broker's quota demand to the other brokers every second while quotas are cluster-wide. Confined to its own
 * context.
 */
public final class QuotaExchange {
    private static final long TURN_MS = 1_000;

    private final int nodeId;
    private final BooleanSupplier ofCluster;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final QuotaSharing sharing;
    private boolean shared;

    /**
     * Creates the exchange without starting it.
     *
     * @param ofCluster whether quotas are currently cluster-wide
     */
    public QuotaExchange(
            int nodeId,
            BooleanSupplier ofCluster,
            ClusterView cluster,
            PeerCalls peers,
            QuotaMeters meters,
            Clock clock) {
        this.nodeId = nodeId;
        this.ofCluster = ofCluster;
        this.cluster = cluster;
        this.peers = peers;
        this.sharing = new QuotaSharing(meters, clock);
    }

    /**
     * Starts the exchange.
     *
     * @return an action that stops it
     */
    public Runnable start(Vertx vertx) {
        Context context = vertx.getOrCreateContext();
        Future<Long> timer = Future.future(started -> context.runOnContext(begin -> {
            peers.serve(QuotaDemandRpc.KIND, demands -> {
                sharing.heard(demands.nodeId(), demands.parts());
                return Future.succeededFuture(Outcome.done(true));
            });
            started.complete(vertx.setPeriodic(TURN_MS, turn -> turn()));
        }));
        return () -> timer.onSuccess(vertx::cancelTimer);
    }

    private void turn() {
        if (ofCluster.getAsBoolean()) {
            shared = true;
            Set<Integer> others = cluster.image().brokers().values().stream()
                    .filter(BrokerRegistration::active)
                    .map(BrokerRegistration::nodeId)
                    .filter(node -> node != nodeId)
                    .collect(Collectors.toSet());
            Map<Share, Double> demands = sharing.turn(others);
            others.forEach(node -> peers.call(node, QuotaDemandRpc.KIND, new Demands(nodeId, demands), TURN_MS));
        } else if (shared) {
            shared = false;
            sharing.end();
        }
    }
}
