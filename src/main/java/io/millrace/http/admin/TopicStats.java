package io.millrace.http.admin;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.ReplicaReport.Load;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.AssignedReplicas;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.LocalReplicas.Replica;
import io.millrace.monitoring.PartitionRates;
import io.millrace.monitoring.PartitionRates.Rate;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Aggregates topic sizes and rates across brokers, each of which reports the partitions it leads. The values are null
 * if a partition is offline or its leader did not respond. Thread-safe because it has no mutable state.
 */
public final class TopicStats {
    private static final String HERE = "topic-figures";
    private static final List<String> RATES = List.of("records_in_per_s", "bytes_in_per_s", "bytes_out_per_s");
    private static final List<String> SIZES = List.of("size_bytes", "records");

    private final ClusterView cluster;
    private final LocalReplicas replicas;
    private final PartitionRates rates;
    private final IsrMap isrMap;
    private final ScatterGather nodes;

    public TopicStats(ClusterView cluster, BrokerDiagnostics insight, ScatterGather nodes) {
        this.cluster = cluster;
        this.replicas = insight.replicas();
        this.rates = insight.history().rates();
        this.isrMap = insight.isrMap();
        this.nodes = nodes;
        nodes.registerSync(HERE, this::here);
    }

    /**
     * Returns the topics named in a query, or empty if the parameter is absent. This is the only place that parses
     * them.
     */
    static Optional<List<String>> requestedTopics(Map<String, String> query) {
        return Optional.ofNullable(query.get("topics")).map(names -> List.of(names.split(",", -1)));
    }

    /** Returns the metrics of all topics, by name. */
    Future<Map<String, JsonObject>> ofAll(long maxAgeMs) {
        return gather(Map.of(ReportedState.MAX_AGE, Long.toString(maxAgeMs)));
    }

    /** Returns the metrics of the given topics, by name. Unknown topics are omitted. */
    Future<Map<String, JsonObject>> of(List<String> names, long maxAgeMs) {
        return names.isEmpty()
                ? Future.succeededFuture(Map.of())
                : gather(Map.of("topics", String.join(",", names), ReportedState.MAX_AGE, Long.toString(maxAgeMs)));
    }

    private Future<Map<String, JsonObject>> gather(Map<String, String> query) {
        ApiRequest question =
                new ApiRequest(HttpMethod.GET, "/admin/topic-figures", Map.of(), query, Map.of(), Buffer.buffer());
        Collection<TopicRegistration> chosen = chosen(question);
        AssignedReplicas assigned = new AssignedReplicas(chosen);
        ReportedState state = new ReportedState(
                HERE, broker -> assigned.reportOf(isrMap, broker), report -> reported(assigned, report));
        return state.query(nodes, question).map(answers -> {
            Map<String, JsonObject> topics = new HashMap<>();
            chosen.forEach(
                    topic -> topics.put(topic.name(), toJson(idle(topic), 0, 0).put(ReportedState.AGE, 0L)));
            answers.results().forEach(figures -> topics.merge(figures.getString("topic"), figures, TopicStats::sum));
            topics.forEach((name, sums) -> {
                if (cluster.image()
                        .topic(name)
                        .filter(answers::coversAllLeaders)
                        .isEmpty()) {
                    RATES.forEach(sums::putNull);
                    SIZES.forEach(sums::putNull);
                }
            });
            return topics;
        });
    }

    private static JsonObject sum(JsonObject one, JsonObject other) {
        RATES.forEach(field -> one.put(field, one.getDouble(field) + other.getDouble(field)));
        SIZES.forEach(field -> one.put(field, one.getLong(field) + other.getLong(field)));
        return one.put(ReportedState.AGE, Math.max(one.getLong(ReportedState.AGE), other.getLong(ReportedState.AGE)));
    }

    private static Stream<JsonObject> reported(AssignedReplicas assigned, BrokerReport report) {
        return report.replicas().stream()
                .filter(replica -> replica.leadership().isPresent() || replica.hasTraffic())
                .map(replica -> {
                    Load load = replica.rates();
                    Rate rate = new Rate(
                            assigned.topicOf(replica).name(),
                            Rate.ALL,
                            load.recordsIn(),
                            (double) load.bytesIn(),
                            (double) load.bytesOut());
                    return replica.leadership().isEmpty()
                            ? toJson(rate, 0, 0) // Consumers can fetch from a follower.
                            : toJson(
                                    rate,
                                    replica.sizeBytes(),
                                    replica.offsets().highWatermark()
                                            - replica.offsets().logStart());
                });
    }

    private JsonArray here(ApiRequest request) {
        JsonArray here = new JsonArray();
        chosen(request).forEach(topic -> here.add(toJson(topic)));
        return here;
    }

    /** Skips topics that have been deleted in the meantime. */
    private Collection<TopicRegistration> chosen(ApiRequest request) {
        Optional<List<String>> names = requestedTopics(request.query());
        return names.isEmpty()
                ? cluster.image().topicsByName().values()
                : names.get().stream()
                        .flatMap(name -> cluster.image().topic(name).stream())
                        .toList();
    }

    private JsonObject toJson(TopicRegistration topic) {
        long sizeBytes = 0;
        long records = 0;
        for (Replica replica : replicas.of(topic)) {
            if (replica.serves()) {
                sizeBytes += replica.sizeBytes();
                records += replica.highWatermark() - replica.logStartOffset();
            }
        }
        return toJson(rates.topics().getOrDefault(topic.name(), idle(topic)), sizeBytes, records);
    }

    private static Rate idle(TopicRegistration topic) {
        return new Rate(topic.name(), Rate.ALL, 0, 0, 0);
    }

    private static JsonObject toJson(Rate rate, long sizeBytes, long records) {
        return new JsonObject()
                .put("topic", rate.topic())
                .put("records_in_per_s", rate.recordsIn())
                .put("bytes_in_per_s", rate.bytesIn())
                .put("bytes_out_per_s", rate.bytesOut())
                .put("size_bytes", sizeBytes)
                .put("records", records);
    }
}
