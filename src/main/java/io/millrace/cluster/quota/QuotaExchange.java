package io.millrace.cluster.quota;

import io.millrace.cluster.quota.QuotaDemandRpc.Demands;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterView;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.security.quota.QuotaSharing;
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
    private static final long INTERVAL_MS = 1_000;

    private final int nodeId;
    private final BooleanSupplier isClusterWide;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final QuotaSharing sharing;
    private boolean shared;

    /**
     * Creates the exchange without starting it.
     *
     * @param isClusterWide whether quotas are currently cluster-wide
     */
    public QuotaExchange(
            int nodeId,
            BooleanSupplier isClusterWide,
            ClusterView cluster,
            PeerCalls peers,
            QuotaMeters meters,
            Clock clock) {
        this.nodeId = nodeId;
        this.isClusterWide = isClusterWide;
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
                sharing.onPeerReport(demands.nodeId(), demands.parts());
                return Future.succeededFuture(Outcome.done(true));
            });
            started.complete(vertx.setPeriodic(INTERVAL_MS, turn -> exchange()));
        }));
        return () -> timer.onSuccess(vertx::cancelTimer);
    }

    private void exchange() {
        if (isClusterWide.getAsBoolean()) {
            shared = true;
            Set<Integer> others = cluster.image().brokers().values().stream()
                    .filter(BrokerRegistration::active)
                    .map(BrokerRegistration::nodeId)
                    .filter(node -> node != nodeId)
                    .collect(Collectors.toSet());
            Map<QuotaKey, Double> demands = sharing.runRound(others);
            others.forEach(node -> peers.call(node, QuotaDemandRpc.KIND, new Demands(nodeId, demands), INTERVAL_MS));
        } else if (shared) {
            shared = false;
            sharing.stop();
        }
    }
}
