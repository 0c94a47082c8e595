package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.cluster.isrmap.BrokerStatus.Check;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.cluster.isrmap.LogDirReport.LowSpace;
import io.millrace.http.ApiRequest;
import io.millrace.http.HealthCheck;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.monitoring.LogDirReports;
import io.millrace.partition.logdir.LogDirService;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves cluster status: each broker's health checks, and its disks with the hours until they are full. Each broker
 * reports its own, directly or through the ISR map. Thread-safe because it has no mutable state.
 */
public final class ClusterHealthResource {
    private static final BrokerCall<None, List<BrokerHealth>> HEALTH_HERE =
            BrokerCall.ofList("health", None.class, BrokerHealth.class);
    private static final BrokerCall<None, List<Disk>> DISKS_HERE = BrokerCall.ofList("disks", None.class, Disk.class);

    record BrokerHealth(
            int broker,
            boolean ready,
            List<HealthCheck.Result> reasons,
            @Doc(ReportedState.AGE) long ageMs) {}

    record ClusterHealth(
            List<BrokerHealth> brokers,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    record Disk(
            int broker,
            String path,
            long totalBytes,
            long usableBytes,
            @Nullable String offlineReason,
            @OneOf({"served", "slowed", "refused"}) String producers,
            @Nullable String advice,
            int replicas,
            @Nullable Double hoursLeft,
            @Doc(ReportedState.AGE) long ageMs) {}

    record DiskList(
            List<Disk> disks,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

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
        nodes.serveSync(HEALTH_HERE, none -> List.of(health(nodeId, checksHere(), 0)));
        nodes.serve(DISKS_HERE, none -> disksHere());
        routes.get(
                        "/admin/health",
                        onCluster(DESCRIBE),
                        "Returns the readiness of each broker, with the reasons for any failure")
                .query(ReportedState.MAX_AGE)
                .handle(ClusterHealth.class, this::clusterHealth);
        routes.get(
                        "/admin/disks",
                        onCluster(DESCRIBE),
                        "Returns disk usage and the estimated hours until each disk is full")
                .query(ReportedState.MAX_AGE)
                .handle(DiskList.class, this::disks);
    }

    private Future<ClusterHealth> clusterHealth(ApiRequest request) {
        return new ReportedState<>(
                        HEALTH_HERE,
                        isrMap::summary,
                        report -> Stream.of(
                                health(report.nodeId(), report.status().checks(), report.ageMs())))
                .queryAll(nodes, BrokerCall.NONE, ReportedState.maxAgeMs(request))
                .map(found -> new ClusterHealth(found.sortedBy(BrokerHealth::broker), found.unresponsive()));
    }

    private List<Check> checksHere() {
        return health.get().stream()
                .map(check -> new Check(check.name(), check.healthy(), check.detail()))
                .toList();
    }

    private static BrokerHealth health(int broker, List<Check> checks, long ageMs) {
        List<HealthCheck.Result> reasons = checks.stream()
                .map(check -> new HealthCheck.Result(check.name(), check.healthy(), check.detail()))
                .toList();
        return new BrokerHealth(broker, checks.stream().allMatch(Check::healthy), reasons, ageMs);
    }

    private Future<DiskList> disks(ApiRequest request) {
        return new ReportedState<>(
                        DISKS_HERE,
                        isrMap::summary,
                        report -> report.status().logDirs().stream()
                                .map(directory -> disk(report.nodeId(), directory, report.ageMs())))
                .queryAll(nodes, BrokerCall.NONE, ReportedState.maxAgeMs(request))
                .map(found -> new DiskList(found.sortedBy(Disk::broker), found.unresponsive()));
    }

    private Future<List<Disk>> disksHere() {
        return logDirs.describe()
                .map(directories -> IntStream.range(0, directories.size())
                        .mapToObj(index -> disk(nodeId, reports.of(directories.get(index), index), 0))
                        .toList());
    }

    private static Disk disk(int broker, LogDirReport directory, long ageMs) {
        OptionalDouble hours = directory.hoursLeft();
        Optional<LowSpace> lowSpace = directory.lowSpace();
        return new Disk(
                broker,
                directory.path(),
                directory.totalBytes(),
                directory.usableBytes(),
                directory.offlineReason().orElse(null),
                lowSpace.map(low -> low.rejectsWrites() ? "refused" : "slowed").orElse("served"),
                lowSpace.map(LowSpace::advice).orElse(null),
                directory.replicas(),
                hours.isPresent() ? hours.getAsDouble() : null,
                ageMs);
    }
}
