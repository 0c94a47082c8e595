package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.cluster.isrmap.BrokerStatus.Check;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.cluster.isrmap.LogDirReport.LowSpace;
import io.millrace.http.ApiReply;
import io.millrace.http.HealthCheck;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.monitoring.LogDirReports;
import io.millrace.partition.logdir.LogDirService;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves cluster status: each broker's health checks, and its disks with the hours until they are full. Each broker
 * reports its own, directly or through the ISR map. Thread-safe because it has no mutable state.
 */
public final class ClusterHealthResource {
    private static final String HEALTH_HERE = "health";
    private static final String DISKS_HERE = "disks";

    private final LogDirService logDirs;
    private final LogDirReports reports;
    private final IsrMap isrMap;
    private final Supplier<List<HealthCheck>> health;
    private final ScatterGather nodes;
    private final int nodeId;

    public ClusterHealthResource(
            LogDirService logDirs,
            LogDirReports reports,
            IsrMap isrMap,
            Supplier<List<HealthCheck>> health,
            ScatterGather nodes,
            int nodeId) {
        this.logDirs = logDirs;
        this.reports = reports;
        this.isrMap = isrMap;
        this.health = health;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.registerSync(HEALTH_HERE, request -> new JsonArray().add(toJson(nodeId, checksHere())));
        nodes.register(DISKS_HERE, request -> disksHere().map(ApiReply::json));
        ReportedState checks = new ReportedState(
                HEALTH_HERE,
                isrMap::summary,
                report -> Stream.of(toJson(report.nodeId(), report.status().checks())));
        ReportedState disks = new ReportedState(
                DISKS_HERE,
                isrMap::summary,
                report -> report.status().logDirs().stream().map(directory -> toJson(report.nodeId(), directory)));
        routes.get(
                        "/admin/health",
                        onCluster(DESCRIBE),
                        request -> checks.queryAll(nodes, request).map(found -> found.reply("brokers")),
                        ReportedState.MAX_AGE)
                .get(
                        "/admin/disks",
                        onCluster(DESCRIBE),
                        request -> disks.queryAll(nodes, request).map(found -> found.reply("disks")),
                        ReportedState.MAX_AGE);
    }

    private List<Check> checksHere() {
        return health.get().stream()
                .map(check -> new Check(check.name(), check.healthy(), check.detail()))
                .toList();
    }

    private static JsonObject toJson(int broker, List<Check> checks) {
        JsonArray reasons = new JsonArray();
        checks.forEach(check -> reasons.add(new JsonObject()
                .put("name", check.name())
                .put("good", check.healthy())
                .put("detail", check.detail())));
        return new JsonObject()
                .put("broker", broker)
                .put("ready", checks.stream().allMatch(Check::healthy))
                .put("reasons", reasons);
    }

    // ---- disks

    private Future<JsonArray> disksHere() {
        return logDirs.describe().map(directories -> {
            JsonArray disks = new JsonArray();
            for (int index = 0; index < directories.size(); index++) {
                disks.add(toJson(nodeId, reports.of(directories.get(index), index)));
            }
            return disks;
        });
    }

    private static JsonObject toJson(int broker, LogDirReport directory) {
        OptionalDouble hours = directory.hoursLeft();
        return new JsonObject()
                .put("broker", broker)
                .put("path", directory.path())
                .put("total_bytes", directory.totalBytes())
                .put("usable_bytes", directory.usableBytes())
                .put("offline_reason", directory.offlineReason().orElse(null))
                .put(
                        "producers",
                        directory
                                .lowSpace()
                                .map(low -> low.rejectsWrites() ? "refused" : "slowed")
                                .orElse("served"))
                .put("advice", directory.lowSpace().map(LowSpace::advice).orElse(null))
                .put("replicas", directory.replicas())
                .put("hours_left", hours.isPresent() ? hours.getAsDouble() : null);
    }
}
