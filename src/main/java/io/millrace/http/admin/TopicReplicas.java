package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.http.ApiRequest;
import io.millrace.http.RoutePermission;
import io.millrace.http.cluster.AssignedReplicas;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.LocalReplicas.Replica;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves the offsets, size and lag of each replica of a topic. It uses either the ISR map or a query for all of them,
 * because offsets from different times would show lag that does not exist. Thread-safe because it has no mutable state.
 */
final class TopicReplicas {
    private static final String HERE = "replicas";

    record Log(
            int partition,
            int broker,
            boolean serves,
            long logStartOffset,
            long logEndOffset,
            long highWatermark,
            long lastStableOffset,
            long sizeBytes,
            long recordsIn,
            long bytesIn,
            long bytesOut) {}

    /** What a broker reports about its replica. */
    private record Reported(@JsonUnwrapped Log log, String directory, long ageMs) {}

    record ReplicaState(
            @JsonUnwrapped Log log,
            @JsonInclude(NON_NULL) @Nullable String directory,
            @Nullable Long lag,
            @Doc(ReportedState.AGE) long ageMs,
            boolean inSync) {}

    record PartitionReplicas(int partition, int leader, List<ReplicaState> replicas) {}

    record ReplicaList(
            String topic,
            List<PartitionReplicas> partitions,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    private record Key(int partition, int nodeId) {}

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
        nodes.serveSync(HERE, this::here);
    }

    Future<ReplicaList> describe(ApiRequest request) {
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
            List<Reported> replicas = reports.stream()
                    .flatMap(report -> report.replicas().stream().map(replica -> reported(topic, report, replica)))
                    .toList();
            return Future.succeededFuture(reply(request, topic, replicas, reportedLags(reports), List.of()));
        }
        return nodes.query(HERE, request, brokers).map(responses -> {
            List<Reported> replicas = responses.as(Reported.class);
            return reply(request, topic, replicas, queriedLags(topic, replicas), responses.unresponsive());
        });
    }

    private List<Reported> here(ApiRequest request) {
        List<Reported> here = new ArrayList<>();
        for (Replica replica : local.of(views.storedTopic(request))) {
            Log log = new Log(
                    replica.partition(),
                    nodeId,
                    replica.serves(),
                    replica.logStartOffset(),
                    replica.logEndOffset(),
                    replica.highWatermark(),
                    replica.lastStableOffset(),
                    replica.sizeBytes(),
                    replica.traffic().recordsIn(),
                    replica.traffic().bytesIn(),
                    replica.traffic().bytesOut());
            here.add(new Reported(log, replica.directory().toString(), 0));
        }
        return here;
    }

    /** Returns the lag behind the leader's log end offset from the same query, for the partitions that have a leader. */
    private static Map<Key, Long> queriedLags(TopicRegistration topic, List<Reported> replicas) {
        Map<Key, Long> ends = new HashMap<>();
        replicas.stream()
                .map(Reported::log)
                .filter(log -> log.partition() < topic.partitions().size())
                .forEach(log -> ends.put(new Key(log.partition(), log.broker()), log.logEndOffset()));
        Map<Key, Long> lags = new HashMap<>();
        ends.forEach((key, end) -> {
            int leader = topic.partitions().get(key.partition()).leader();
            Long leaderEnd = ends.get(new Key(key.partition(), leader));
            if (leaderEnd != null) {
                lags.put(key, Math.max(0, leaderEnd - end));
            }
        });
        return lags;
    }

    /** Takes the lag from the leaders' reports. */
    private static Map<Key, Long> reportedLags(List<BrokerReport> reports) {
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
        return lags;
    }

    private static Reported reported(TopicRegistration topic, BrokerReport report, ReplicaReport replica) {
        String logDir = report.status().logDirs().get(replica.logDir()).path();
        int partition = replica.id().partition();
        Log log = new Log(
                partition,
                report.nodeId(),
                replica.leadership().isPresent(),
                replica.offsets().logStart(),
                replica.offsets().logEnd(),
                replica.offsets().highWatermark(),
                replica.offsets().lastStable(),
                replica.sizeBytes(),
                Math.round(replica.totals().recordsIn()),
                replica.totals().bytesIn(),
                replica.totals().bytesOut());
        return new Reported(log, Path.of(logDir, topic.name() + "-" + partition).toString(), report.ageMs());
    }

    private static ReplicaList reply(
            ApiRequest request,
            TopicRegistration topic,
            List<Reported> replicas,
            Map<Key, Long> lags,
            List<Integer> unresponsive) {
        // Paths describe the host, not the topic.
        boolean showPaths = request.permissions().has(RoutePermission.onCluster(DESCRIBE));
        Map<Integer, List<Reported>> byPartition = replicas.stream()
                .collect(Collectors.groupingBy(replica -> replica.log().partition()));
        List<PartitionReplicas> partitions = new ArrayList<>();
        for (PartitionRegistration partition : topic.partitions()) {
            List<ReplicaState> states = byPartition.getOrDefault(partition.partition(), List.of()).stream()
                    .map(replica -> new ReplicaState(
                            replica.log(),
                            showPaths ? replica.directory() : null,
                            lags.get(
                                    new Key(partition.partition(), replica.log().broker())),
                            replica.ageMs(),
                            partition.isr().contains(replica.log().broker())))
                    .toList();
            partitions.add(new PartitionReplicas(partition.partition(), partition.leader(), states));
        }
        return new ReplicaList(topic.name(), partitions, unresponsive);
    }
}
