package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.TopicStats.TopicMetrics;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.NodeSample;
import io.millrace.monitoring.PartitionRates.Rate;
import io.millrace.monitoring.SampleRing;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Serves the throughput of brokers, topics and partitions: history for charts and current rates for lists. Each broker
 * reports its own, and another reports for it while it is down. Thread-safe because its state is.
 */
public final class HistoryResource {
    private static final BrokerCall<None, List<HotPartition>> HOT_HERE =
            BrokerCall.ofList("hot-partitions", None.class, HotPartition.class);
    static final BrokerCall<HistoryQuery, BrokerHistory> HISTORY = BrokerCall.of(
                    "history", HistoryQuery.class, BrokerHistory.class)
            .inPath("broker")
            .inQuery("range");
    static final int TIMEOUT_MS = 5_000;
    private static final int MAX_HOT_PARTITIONS = 100;
    private static final int MAX_TOPICS = 500;

    /** Columns of equal length. Rates are per second, over the interval since the previous sample. */
    record MetricSeries(
            List<Long> timeMs,
            List<Double> recordsIn,
            List<Double> bytesIn,
            List<Double> bytesOut,
            List<Double> produceP99Ms,
            List<Double> fetchP99Ms,
            List<Double> flushP99Ms,
            List<Long> logBytes) {}

    record HistoryQuery(int broker, String range) {
        HistoryQuery {
            range = Objects.requireNonNullElse(range, "hour");
        }
    }

    record BrokerHistory(MetricSeries series, int broker, String range, long intervalMs) {}

    record HotPartition(
            String topic,
            int partition,
            int broker,
            double recordsInPerS,
            double bytesInPerS,
            double bytesOutPerS,
            @Doc(ReportedState.AGE) long ageMs) {}

    record HotPartitions(
            List<HotPartition> partitions,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    record TopicMetricsList(Collection<TopicMetrics> topics) {}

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
        this.peerHistory = new PeerHistoryCache(cluster, forwarded, nodes);
        this.topicStats = topicStats;
        this.diagnostics = diagnostics;
        this.forwarded = forwarded;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    /** Adds the routes and starts caching the history of other brokers. */
    public void addTo(RouteTable.Builder routes, Vertx vertx) {
        nodes.serveSync(HOT_HERE, none -> hotHere());
        forwarded.register(
                HISTORY,
                (query, caller) ->
                        Future.succeededFuture(history(query, ring(query).all())));
        peerHistory.start(vertx);
        routes.get(
                        "/admin/brokers/{broker}/history",
                        onCluster(DESCRIBE),
                        "Returns a broker's metrics for the last hour or day")
                .query(Param.oneOf("range", "Time range to return", "hour", "day"))
                .handle(BrokerHistory.class, this::history);
        routes.get("/admin/hot-partitions", onCluster(DESCRIBE), "Lists the partitions with the highest throughput")
                .query(Param.number("limit", "Maximum number of results"), ReportedState.MAX_AGE)
                .handle(HotPartitions.class, this::hot);
        routes.get(
                        "/admin/topic-figures",
                        HistoryResource::ofTopics,
                        "Returns the size and throughput of the specified topics")
                .query(Param.text("topics", "Comma-separated topic names"), ReportedState.MAX_AGE, TopicStats.COUNT)
                .handle(TopicMetricsList.class, this::topics);
    }

    // ---- broker history

    private Future<BrokerHistory> history(ApiRequest request) {
        HistoryQuery query = new HistoryQuery(
                request.pathNumber("broker", ProblemCode.BROKER_NOT_FOUND),
                request.queryParameter("range").orElse("hour"));
        return isUnreachable(query.broker())
                ? peerHistory.of(query, history(query, List.of()))
                : forwarded.call(query.broker(), HISTORY, query, TIMEOUT_MS);
    }

    private boolean isUnreachable(int node) {
        BrokerRegistration broker = cluster.image().brokers().get(node);
        return broker != null && !broker.reachable();
    }

    private SampleRing ring(HistoryQuery query) {
        String range = query.range();
        return switch (range) {
            case "hour" -> diagnostics.history().hour();
            case "day" -> diagnostics.history().day();
            default ->
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "Invalid parameter range=" + range + ". Valid values: hour, day.");
        };
    }

    private BrokerHistory history(HistoryQuery query, List<NodeSample> samples) {
        MetricSeries series = new MetricSeries(
                column(samples, NodeSample::timeMs),
                rates(samples, sample -> sample.traffic().recordsIn()),
                rates(samples, sample -> sample.traffic().bytesIn()),
                rates(samples, sample -> sample.traffic().bytesOut()),
                column(samples, NodeSample::produceP99Ms),
                column(samples, NodeSample::fetchP99Ms),
                column(samples, NodeSample::flushP99Ms),
                column(samples, NodeSample::logBytes));
        return new BrokerHistory(
                series, query.broker(), query.range(), ring(query).intervalMs());
    }

    private static <T> List<T> column(List<NodeSample> samples, Function<NodeSample, T> value) {
        return samples.stream().skip(1).map(value).toList();
    }

    private static List<Double> rates(List<NodeSample> samples, ToLongFunction<NodeSample> counter) {
        List<Double> rates = new ArrayList<>();
        for (int index = 1; index < samples.size(); index++) {
            NodeSample before = samples.get(index - 1);
            NodeSample now = samples.get(index);
            double seconds = (now.timeMs() - before.timeMs()) / 1e3;
            rates.add((counter.applyAsLong(now) - counter.applyAsLong(before)) / seconds);
        }
        return rates;
    }

    // ---- current rates

    private List<HotPartition> hotHere() {
        return diagnostics.history().rates().hottest().stream()
                .map(rate -> describe(nodeId, rate, 0))
                .toList();
    }

    private Stream<HotPartition> hotIn(BrokerReport report) {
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
                .map(rate -> describe(report.nodeId(), rate, report.ageMs()));
    }

    private static HotPartition describe(int broker, Rate rate, long ageMs) {
        return new HotPartition(
                rate.topic(), rate.partition(), broker, rate.recordsIn(), rate.bytesIn(), rate.bytesOut(), ageMs);
    }

    private Future<HotPartitions> hot(ApiRequest request) {
        long limit = request.queryNumber("limit", 20, 1, MAX_HOT_PARTITIONS);
        var rates = new ReportedState<>(HOT_HERE, diagnostics.isrMap()::withTraffic, this::hotIn);
        return rates.query(nodes, BrokerCall.NONE, ReportedState.maxAgeMs(request))
                .map(found -> new HotPartitions(
                        found.sortedBy(HotPartition::broker).stream()
                                .filter(rate -> request.permissions().canSeeTopic(rate.topic()))
                                .sorted(Comparator.comparingDouble(rate -> -(rate.bytesInPerS() + rate.bytesOutPerS())))
                                .limit(limit)
                                .toList(),
                        found.unresponsive()));
    }

    private static List<RoutePermission> ofTopics(Map<String, String> path, Map<String, String> query) {
        return TopicStats.requestedTopics(query)
                .map(names -> names.stream()
                        .map(name -> RoutePermission.onTopic(DESCRIBE, name))
                        .toList())
                .orElse(List.of(RoutePermission.onCluster(DESCRIBE)));
    }

    private Future<TopicMetricsList> topics(ApiRequest request) {
        List<String> names = TopicStats.requestedTopics(request.query()).orElse(List.of());
        if (names.isEmpty() || names.contains("") || names.size() > MAX_TOPICS) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "topics must be a comma-separated list of 1 to " + MAX_TOPICS + " topics.");
        }
        return topicStats.of(names, request).map(topics -> new TopicMetricsList(new TreeMap<>(topics).values()));
    }
}
