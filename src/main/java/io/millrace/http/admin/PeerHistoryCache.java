package io.millrace.http.admin;

import io.millrace.http.admin.HistoryResource.BrokerHistory;
import io.millrace.http.admin.HistoryResource.HistoryQuery;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the metrics history of other brokers for when they are down, because a broker keeps its own only in memory.
 * Every minute, each broker queries the two that precede it by node ID. Thread-safe because the map is concurrent; it
 * holds at most two responses per broker.
 */
final class PeerHistoryCache {
    private static final Logger log = LoggerFactory.getLogger(PeerHistoryCache.class);

    private static final BrokerCall<HistoryQuery, List<BrokerHistory>> KEPT_HERE = BrokerCall.ofList(
                    "history-kept", HistoryQuery.class, BrokerHistory.class)
            .inPath("broker")
            .inQuery("range");
    private static final int NEIGHBOURS = 2;
    private static final long FIRST_MS = 10_000;
    private static final long INTERVAL_MS = 60_000;

    private final ClusterView cluster;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final Map<HistoryQuery, BrokerHistory> cache = new ConcurrentHashMap<>();

    PeerHistoryCache(ClusterView cluster, ForwardedRequests forwarded, ScatterGather nodes) {
        this.cluster = cluster;
        this.forwarded = forwarded;
        this.nodes = nodes;
    }

    void start(Vertx vertx) {
        nodes.serveSync(KEPT_HERE, query -> Stream.ofNullable(cache.get(query)).toList());
        vertx.setPeriodic(FIRST_MS, INTERVAL_MS, tick -> refresh());
    }

    /** Returns the brokers whose history this broker caches: its predecessors, wrapping around. */
    static List<Integer> neighbours(List<Integer> reachable, int nodeId) {
        return reachable.stream()
                .filter(node -> node != nodeId)
                .sorted(Comparator.comparing((Integer node) -> node > nodeId).thenComparing(Comparator.reverseOrder()))
                .limit(NEIGHBOURS)
                .toList();
    }

    private void refresh() {
        ClusterImage image = cluster.image();
        List<Integer> reachable = image.reachableBrokers().stream()
                .map(BrokerRegistration::nodeId)
                .toList();
        cache.keySet().removeIf(key -> !image.brokers().containsKey(key.broker()));
        for (int node : neighbours(reachable, forwarded.nodeId())) {
            for (String range : List.of("hour", "day")) {
                HistoryQuery query = new HistoryQuery(node, range);
                forwarded
                        .call(node, HistoryResource.HISTORY, query, HistoryResource.TIMEOUT_MS)
                        .onSuccess(history -> cache.put(query, history))
                        .onFailure(away -> log.debug("Failed to fetch the metrics history of broker {}", node, away));
            }
        }
    }

    /** Returns the latest cached history of a broker that is down, or empty columns if there is none. */
    Future<BrokerHistory> of(HistoryQuery query, BrokerHistory empty) {
        return nodes.query(KEPT_HERE, query)
                .map(found -> found.results().stream()
                        .max(Comparator.comparingLong(PeerHistoryCache::endMs))
                        .orElse(empty));
    }

    private static long endMs(BrokerHistory history) {
        List<Long> times = history.series().timeMs();
        return times.isEmpty() ? 0 : times.get(times.size() - 1);
    }
}
