package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.NodeSample;
import io.millrace.monitoring.PartitionRates.Rate;
import io.millrace.monitoring.SampleRing;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Serves the throughput of brokers, topics and partitions: history for charts and current rates for lists. Each broker
 * reports its own, and another reports for it while it is down. Thread-safe because its state is.
 */
public final class HistoryResource {
    private static final String HOT_HERE = "hot-partitions";
    private static final String HISTORY = "history";
    private static final int TIMEOUT_MS = 5_000;
    private static final int MAX_HOT_PARTITIONS = 100;
    private static final int MAX_TOPICS = 500;

    private final TopicStats topicStats;
    private final BrokerDiagnostics diagnostics;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final ClusterView cluster;
    private final PeerHistoryCache peerHistory;
    private final int nodeId;

    public HistoryResource(
            TopicStats topicStats,
            BrokerDiagnostics diagnostics,
            ClusterView cluster,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            int nodeId) {
        this.cluster = cluster;
        this.peerHistory = new PeerHistoryCache(cluster, forwarded, nodes, HISTORY);
        this.topicStats = topicStats;
        this.diagnostics = diagnostics;
        this.forwarded = forwarded;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    /** Adds the routes and starts caching the history of other brokers. */
    public void addTo(RouteTable.Builder routes, Vertx vertx) {
        nodes.registerSync(HOT_HERE, request -> hotHere());
        peerHistory.start(vertx);
        ApiHandler told = forwarded.byOwner(
                HISTORY,
                request -> Future.succeededFuture(broker(request)),
                TIMEOUT_MS,
                request -> Future.succeededFuture(ApiReply.json(history(nodeId, ring(request), request))));
        routes.get(
                        "/admin/brokers/{broker}/history",
                        onCluster(DESCRIBE),
                        request -> isUnreachable(broker(request))
                                ? peerHistory.of(
                                        request,
                                        history(
                                                broker(request),
                                                new SampleRing(1, ring(request).intervalMs()),
                                                request))
                                : told.handle(request),
                        "range")
                .get("/admin/hot-partitions", onCluster(DESCRIBE), this::hot, "limit", ReportedState.MAX_AGE)
                .get("/admin/topic-figures", HistoryResource::ofTopics, this::topics, "topics", ReportedState.MAX_AGE);
    }

    // ---- broker history

    private static int broker(ApiRequest request) {
        return request.pathNumber("broker", ProblemCode.BROKER_NOT_FOUND);
    }

    private boolean isUnreachable(int node) {
        BrokerRegistration broker = cluster.image().brokers().get(node);
        return broker != null && !broker.reachable();
    }

    private SampleRing ring(ApiRequest request) {
        String range = request.queryParameter("range").orElse("hour");
        return switch (range) {
            case "hour" -> diagnostics.history().hour();
            case "day" -> diagnostics.history().day();
            default ->
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "Invalid parameter range=" + range + ". Valid values: hour, day.");
        };
    }

    private static JsonObject history(int node, SampleRing ring, ApiRequest request) {
        return series(ring.all())
                .put("broker", node)
                .put("range", request.queryParameter("range").orElse("hour"))
                .put("interval_ms", ring.intervalMs());
    }

    /** Returns columns of equal length. Rates are per second, over the interval since the previous sample. */
    private static JsonObject series(List<NodeSample> samples) {
        String[] names = {
            "time_ms",
            "records_in",
            "bytes_in",
            "bytes_out",
            "produce_p99_ms",
            "fetch_p99_ms",
            "flush_p99_ms",
            "log_bytes"
        };
        JsonArray[] columns = new JsonArray[names.length];
        JsonObject series = new JsonObject();
        for (int index = 0; index < names.length; index++) {
            columns[index] = new JsonArray();
            series.put(names[index], columns[index]);
        }
        for (int index = 1; index < samples.size(); index++) {
            NodeSample before = samples.get(index - 1);
            NodeSample now = samples.get(index);
            double seconds = (now.timeMs() - before.timeMs()) / 1e3;
            columns[0].add(now.timeMs());
            columns[1].add((now.traffic().recordsIn() - before.traffic().recordsIn()) / seconds);
            columns[2].add((now.traffic().bytesIn() - before.traffic().bytesIn()) / seconds);
            columns[3].add((now.traffic().bytesOut() - before.traffic().bytesOut()) / seconds);
            columns[4].add(now.produceP99Ms());
            columns[5].add(now.fetchP99Ms());
            columns[6].add(now.flushP99Ms());
            columns[7].add(now.logBytes());
        }
        return new JsonObject().put("series", series);
    }

    // ---- current rates

    private JsonArray hotHere() {
        JsonArray here = new JsonArray();
        diagnostics.history().rates().hottest().forEach(rate -> here.add(toJson(nodeId, rate)));
        return here;
    }

    private Stream<JsonObject> hotIn(BrokerReport report) {
        ClusterImage image = cluster.image();
        return report.replicas().stream()
                .sorted(Comparator.comparingLong(
                        replica -> -(replica.rates().bytesIn() + replica.rates().bytesOut())))
                .limit(MAX_HOT_PARTITIONS)
                .flatMap(replica -> image.topic(replica.id().topicId()).stream()
                        .map(topic -> new Rate(
                                topic.name(),
                                replica.id().partition(),
                                replica.rates().recordsIn(),
                                (double) replica.rates().bytesIn(),
                                (double) replica.rates().bytesOut())))
                .map(rate -> toJson(report.nodeId(), rate));
    }

    private static JsonObject toJson(int broker, Rate rate) {
        return new JsonObject()
                .put("topic", rate.topic())
                .put("partition", rate.partition())
                .put("broker", broker)
                .put("records_in_per_s", rate.recordsIn())
                .put("bytes_in_per_s", rate.bytesIn())
                .put("bytes_out_per_s", rate.bytesOut());
    }

    private Future<ApiReply> hot(ApiRequest request) {
        long limit = request.queryNumber("limit", 20, 1, MAX_HOT_PARTITIONS);
        ReportedState rates = new ReportedState(HOT_HERE, diagnostics.isrMap()::withTraffic, this::hotIn);
        return rates.query(nodes, request).map(answers -> {
            List<JsonObject> found = new ArrayList<>(answers.results());
            found.removeIf(rate -> !request.permissions().canSeeTopic(rate.getString("topic")));
            found.sort(Comparator.comparing(
                    (JsonObject rate) -> rate.getDouble("bytes_in_per_s") + rate.getDouble("bytes_out_per_s"),
                    Comparator.reverseOrder()));
            return new ScatterGather.Responses(found.stream().limit(limit).toList(), answers.unresponsive())
                    .reply("partitions");
        });
    }

    private static List<RoutePermission> ofTopics(Map<String, String> path, Map<String, String> query) {
        return TopicStats.requestedTopics(query)
                .map(names -> names.stream()
                        .map(name -> RoutePermission.onTopic(DESCRIBE, name))
                        .toList())
                .orElse(List.of(RoutePermission.onCluster(DESCRIBE)));
    }

    private Future<ApiReply> topics(ApiRequest request) {
        List<String> names = TopicStats.requestedTopics(request.query()).orElse(List.of());
        if (names.isEmpty() || names.contains("") || names.size() > MAX_TOPICS) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "topics must be a comma-separated list of 1 to " + MAX_TOPICS + " topics.");
        }
        return topicStats
                .of(names, ReportedState.maxAgeMs(request))
                .map(topics -> ApiReply.json(
                        new JsonObject().put("topics", new JsonArray(List.copyOf(new TreeMap<>(topics).values())))));
    }
}
