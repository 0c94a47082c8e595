package io.millrace.http.admin;

import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RoutePermission;
import io.millrace.http.cluster.AssignedReplicas;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.LocalReplicas.Replica;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Serves the offsets, size and lag of each replica of a topic. It uses either the ISR map or a query for all of them,
 * because offsets from different times would show lag that does not exist. Thread-safe because it has no mutable state.
 */
final class TopicReplicas {
    private static final String HERE = "replicas";

    private final TopicViews views;
    private final LocalReplicas local;
    private final IsrMap isrMap;
    private final ScatterGather nodes;
    private final int nodeId;

    TopicReplicas(TopicViews views, BrokerDiagnostics diagnostics, ScatterGather nodes, int nodeId) {
        this.views = views;
        this.local = diagnostics.replicas();
        this.isrMap = diagnostics.isrMap();
        this.nodes = nodes;
        this.nodeId = nodeId;
        nodes.registerSync(HERE, this::here);
    }

    Future<ApiReply> describe(ApiRequest request) {
        TopicRegistration topic = views.storedTopic(request);
        AssignedReplicas assigned = new AssignedReplicas(List.of(topic));
        List<Integer> brokers = assigned.brokers();
        long maxAgeMs = ReportedState.maxAgeMs(request);
        List<BrokerReport> reports = brokers.stream()
                .filter(broker -> maxAgeMs > 0)
                .flatMap(broker -> assigned.reportOf(isrMap, broker).stream())
                .filter(report -> report.ageMs() <= maxAgeMs)
                .toList();
        if (reports.size() == brokers.size()) {
            return Future.succeededFuture(reply(request, topic, reported(topic, reports), List.of()));
        }
        return nodes.query(HERE, request, brokers)
                .map(answers -> reply(request, topic, withLag(topic, answers.results()), answers.unresponsive()));
    }

    private JsonArray here(ApiRequest request) {
        JsonArray here = new JsonArray();
        for (Replica replica : local.of(views.storedTopic(request))) {
            here.add(new JsonObject()
                    .put("partition", replica.partition())
                    .put("broker", nodeId)
                    .put("serves", replica.serves())
                    .put("log_start_offset", replica.logStartOffset())
                    .put("log_end_offset", replica.logEndOffset())
                    .put("high_watermark", replica.highWatermark())
                    .put("last_stable_offset", replica.lastStableOffset())
                    .put("size_bytes", replica.sizeBytes())
                    .put("directory", replica.directory().toString())
                    .put("records_in", replica.traffic().recordsIn())
                    .put("bytes_in", replica.traffic().bytesIn())
                    .put("bytes_out", replica.traffic().bytesOut()));
        }
        return here;
    }

    /** Adds the lag behind the leader's log end offset from the same query. It is null if there is no leader. */
    private static List<JsonObject> withLag(TopicRegistration topic, List<JsonObject> replicas) {
        Map<Integer, Long> leaderEnds = new HashMap<>();
        for (JsonObject replica : replicas) {
            int partition = replica.getInteger("partition");
            if (partition < topic.partitions().size()
                    && topic.partitions().get(partition).leader() == replica.getInteger("broker")) {
                leaderEnds.put(partition, replica.getLong("log_end_offset"));
            }
        }
        for (JsonObject replica : replicas) {
            Long leaderEnd = leaderEnds.get(replica.getInteger("partition"));
            replica.put("lag", leaderEnd == null ? null : Math.max(0, leaderEnd - replica.getLong("log_end_offset")))
                    .put(ReportedState.AGE, 0);
        }
        return replicas;
    }

    /** Takes the lag from the leaders' reports. */
    private static List<JsonObject> reported(TopicRegistration topic, List<BrokerReport> reports) {
        record Key(int partition, int nodeId) {}
        Map<Key, Long> lags = new HashMap<>();
        for (BrokerReport report : reports) {
            for (ReplicaReport replica : report.replicas()) {
                int partition = replica.id().partition();
                replica.leadership().ifPresent(leader -> {
                    lags.put(new Key(partition, report.nodeId()), 0L);
                    leader.followers()
                            .forEach(follower -> lags.put(new Key(partition, follower.nodeId()), follower.lag()));
                });
            }
        }
        List<JsonObject> replicas = new ArrayList<>();
        for (BrokerReport report : reports) {
            for (ReplicaReport replica : report.replicas()) {
                replicas.add(toJson(topic, report, replica)
                        .put("lag", lags.get(new Key(replica.id().partition(), report.nodeId())))
                        .put(ReportedState.AGE, report.ageMs()));
            }
        }
        return replicas;
    }

    private static JsonObject toJson(TopicRegistration topic, BrokerReport report, ReplicaReport replica) {
        String logDir = report.status().logDirs().get(replica.logDir()).path();
        int partition = replica.id().partition();
        return new JsonObject()
                .put("partition", partition)
                .put("broker", report.nodeId())
                .put("serves", replica.leadership().isPresent())
                .put("log_start_offset", replica.offsets().logStart())
                .put("log_end_offset", replica.offsets().logEnd())
                .put("high_watermark", replica.offsets().highWatermark())
                .put("last_stable_offset", replica.offsets().lastStable())
                .put("size_bytes", replica.sizeBytes())
                .put(
                        "directory",
                        Path.of(logDir, topic.name() + "-" + partition).toString())
                .put("records_in", Math.round(replica.totals().recordsIn()))
                .put("bytes_in", replica.totals().bytesIn())
                .put("bytes_out", replica.totals().bytesOut());
    }

    private static ApiReply reply(
            ApiRequest request, TopicRegistration topic, List<JsonObject> replicas, List<Integer> unanswered) {
        if (!request.permissions().has(RoutePermission.onCluster(DESCRIBE))) {
            replicas.forEach(replica -> replica.remove("directory")); // Paths describe the host, not the topic.
        }
        Map<Integer, List<JsonObject>> byPartition =
                replicas.stream().collect(Collectors.groupingBy(replica -> replica.getInteger("partition")));
        JsonArray partitions = new JsonArray();
        for (PartitionRegistration partition : topic.partitions()) {
            List<JsonObject> own = byPartition.getOrDefault(partition.partition(), List.of());
            own.forEach(replica -> replica.put("in_sync", partition.isr().contains(replica.getInteger("broker"))));
            partitions.add(new JsonObject()
                    .put("partition", partition.partition())
                    .put("leader", partition.leader())
                    .put("replicas", new JsonArray(own)));
        }
        return ApiReply.json(new JsonObject()
                .put("topic", topic.name())
                .put("partitions", partitions)
                .put("unanswered", unanswered));
    }
}
