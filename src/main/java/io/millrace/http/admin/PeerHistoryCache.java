package io.millrace.http.admin;

import io.millrace.http.ApiRequest;
import io.millrace.http.admin.HistoryResource.BrokerHistory;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.ApiJson;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the metrics history of other brokers for when they are down, because a broker keeps its own only in memory.
 * Every minute, each broker queries the two that precede it by node ID. Thread-safe because the map is concurrent; it
 * holds at most two responses per broker.
 */
final class PeerHistoryCache {
    private static final Logger log = LoggerFactory.getLogger(PeerHistoryCache.class);

    private static final String KEPT_HERE = "history-kept";
    private static final int NEIGHBOURS = 2;
    private static final long FIRST_MS = 10_000;
    private static final long INTERVAL_MS = 60_000;
    private static final int TIMEOUT_MS = 5_000;
    private static final int OK = 200;

    private final ClusterView cluster;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final String handler;
    private final Map<String, Buffer> cache = new ConcurrentHashMap<>();

    /** @param handler the name of the handler that returns a broker's own history */
    PeerHistoryCache(ClusterView cluster, ForwardedRequests forwarded, ScatterGather nodes, String handler) {
        this.cluster = cluster;
        this.forwarded = forwarded;
        this.nodes = nodes;
        this.handler = handler;
    }

    void start(Vertx vertx) {
        nodes.serveSync(KEPT_HERE, this::here);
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
        cache.keySet()
                .removeIf(key -> !image.brokers().containsKey(Integer.valueOf(key.substring(0, key.indexOf(' ')))));
        for (int node : neighbours(reachable, forwarded.nodeId())) {
            for (String range : List.of("hour", "day")) {
                forwarded
                        .onNode(node, handler, historyRequest(node, range), TIMEOUT_MS)
                        .onSuccess(response -> {
                            if (response.status() == OK) {
                                cache.put(node + " " + range, response.body());
                            }
                        })
                        .onFailure(away -> log.debug("Failed to fetch the metrics history of broker {}", node, away));
            }
        }
    }

    private static ApiRequest historyRequest(int node, String range) {
        return new ApiRequest(
                HttpMethod.GET,
                "/admin/brokers/" + node + "/history",
                Map.of("broker", String.valueOf(node)),
                Map.of("range", range),
                Map.of(),
                Buffer.buffer());
    }

    private List<BrokerHistory> here(ApiRequest request) {
        Buffer response = cache.get(request.pathParameter("broker") + " "
                + request.queryParameter("range").orElse("hour"));
        return response == null ? List.of() : List.of(ApiJson.read(response, BrokerHistory.class));
    }

    /** Returns the latest cached history of a broker that is down, or empty columns if there is none. */
    Future<BrokerHistory> of(ApiRequest request, BrokerHistory empty) {
        return nodes.query(KEPT_HERE, request)
                .map(found -> found.as(BrokerHistory.class).stream()
                        .max(Comparator.comparing(PeerHistoryCache::endMs))
                        .orElse(empty));
    }

    private static long endMs(BrokerHistory history) {
        List<Long> times = history.series().timeMs();
        return times.isEmpty() ? 0 : times.get(times.size() - 1);
    }
}
