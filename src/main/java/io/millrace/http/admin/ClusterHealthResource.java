package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.http.ApiReply;
import io.millrace.http.HealthCheck;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.monitoring.DiskForecast;
import io.millrace.monitoring.NodeHistory;
import io.millrace.partition.disk.DiskHeadroom;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.logdir.LogDirService;
import io.millrace.partition.logdir.LogDirService.LogDirDescription;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * Serves cluster status: each broker's health checks, and its disks with the hours until they are full. Each broker
 * reports its own. Thread-safe because it has no mutable state.
 */
public final class ClusterHealthResource {
    private static final String HEALTH_HERE = "health";
    private static final String DISKS_HERE = "disks";

    private final LogDirService logDirs;
    private final NodeHistory history;
    private final LowDiskSpaceState reserve;
    private final Supplier<List<HealthCheck>> health;
    private final ScatterGather nodes;
    private final int nodeId;

    public ClusterHealthResource(
            LogDirService logDirs,
            NodeHistory history,
            LowDiskSpaceState reserve,
            Supplier<List<HealthCheck>> health,
            ScatterGather nodes,
            int nodeId) {
        this.logDirs = logDirs;
        this.history = history;
        this.reserve = reserve;
        this.health = health;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.registerSync(HEALTH_HERE, request -> new JsonArray().add(healthHere()));
        nodes.register(DISKS_HERE, request -> disksHere().map(ApiReply::json));
        routes.get(
                        "/admin/health",
                        onCluster(DESCRIBE),
                        request -> nodes.queryAll(HEALTH_HERE, request).map(found -> found.reply("brokers")))
                .get(
                        "/admin/disks",
                        onCluster(DESCRIBE),
                        request -> nodes.queryAll(DISKS_HERE, request).map(found -> found.reply("disks")));
    }

    private JsonObject healthHere() {
        List<HealthCheck> checks = health.get();
        JsonArray reasons = new JsonArray();
        checks.forEach(check -> reasons.add(new JsonObject()
                .put("name", check.name())
                .put("good", check.healthy())
                .put("detail", check.detail())));
        return new JsonObject()
                .put("broker", nodeId)
                .put("ready", checks.stream().allMatch(HealthCheck::healthy))
                .put("reasons", reasons);
    }

    // ---- disks

    private Future<JsonArray> disksHere() {
        return logDirs.describe().map(directories -> {
            JsonArray disks = new JsonArray();
            for (int index = 0; index < directories.size(); index++) {
                disks.add(disk(directories.get(index), index));
            }
            return disks;
        });
    }

    private JsonObject disk(LogDirDescription directory, int index) {
        OptionalDouble hours = DiskForecast.hoursLeft(history, index, directory.usableBytes());
        Optional<DiskHeadroom> little = reserve.of(directory.path());
        return new JsonObject()
                .put("broker", nodeId)
                .put("path", directory.path().toString())
                .put("total_bytes", directory.totalBytes())
                .put("usable_bytes", directory.usableBytes())
                .put("offline_reason", directory.offlineReason().orElse(null))
                .put(
                        "producers",
                        little.map(room -> room.rejectsWrites() ? "refused" : "slowed")
                                .orElse("served"))
                .put("advice", little.map(DiskHeadroom::describe).orElse(null))
                .put("replicas", directory.replicas().size())
                .put("hours_left", hours.isPresent() ? hours.getAsDouble() : null);
    }
}
