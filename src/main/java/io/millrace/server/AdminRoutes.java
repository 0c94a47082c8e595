package io.millrace.server;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.SecurityProtocol;
import io.millrace.http.HealthCheck;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.AdminBrokerResource;
import io.millrace.http.admin.AdminGroupResource;
import io.millrace.http.admin.AdminNodeResource;
import io.millrace.http.admin.AdminReassignmentResource;
import io.millrace.http.admin.AdminTopicResource;
import io.millrace.http.admin.AdminTransactionResource;
import io.millrace.http.admin.ClusterHealthResource;
import io.millrace.http.admin.ConsoleAddresses;
import io.millrace.http.admin.GroupDescriptions;
import io.millrace.http.admin.GroupOffsetReset;
import io.millrace.http.admin.HistoryResource;
import io.millrace.http.admin.RebalanceResource;
import io.millrace.http.admin.ReplicaResource;
import io.millrace.http.admin.RetentionEffects;
import io.millrace.http.admin.TimelineResource;
import io.millrace.http.admin.TopicPurge;
import io.millrace.http.admin.TopicStats;
import io.millrace.http.admin.TopicUsage;
import io.millrace.http.alert.AlertAggregator;
import io.millrace.http.alert.AlertNotifier;
import io.millrace.http.alert.AlertResource;
import io.millrace.http.alert.LocalAlertDetector;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.group.GroupMonitorResource;
import io.millrace.http.group.StreamsGroupResource;
import io.millrace.feature.mirror.http.MirrorResource;
import io.millrace.http.user.SecurityRoutes;
import io.millrace.http.quota.QuotaResource;
import io.millrace.feature.tiering.http.DeletedTopicResource;
import io.millrace.feature.tiering.http.StoredTopicResource;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.feature.mirror.runtime.MirrorHealthChecks;
import io.millrace.server.port.UnauthenticatedPorts;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.metadata.access.AccessService;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.NodeTotals;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.metadata.service.QuotaService;
import io.millrace.metadata.service.UserService;
import io.millrace.feature.tiering.runtime.MissingRemoteStorageAlert;
import io.millrace.feature.tiering.runtime.Tiering;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Registers the HTTP admin routes used by operators and the console. Used only during broker startup. */
final class AdminRoutes {
    /** Shorter than the CLI's request timeout. */
    private static final long MIRROR_TIMEOUT_MS = 25_000;

    private final BrokerConfig config;
    private final Clock clock;
    /** The services for read requests. */
    private final NodeServices services;
    /** The services for mutating requests. */
    private final NodeServices changing;

    private final BrokerDiagnostics insight;

    AdminRoutes(
            BrokerConfig config, Clock clock, NodeServices services, NodeServices changing, BrokerDiagnostics insight) {
        this.config = config;
        this.clock = clock;
        this.services = services;
        this.changing = changing;
        this.insight = insight;
    }

    /** Adds the routes and returns a supplier of the current cluster and broker state. */
    Supplier<JsonObject> addTo(
            Vertx vertx,
            RouteTable.Builder routes,
            RoutedOffsets offsets,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            Supplier<List<HealthCheck>> health,
            BooleanSupplier serves) {
        TopicStats topicStats = new TopicStats(services.cluster(), insight, nodes);
        TopicUsage use = new TopicUsage(
                services.cluster(), insight, services.insight(), services.data().producers(), nodes, clock::nowMs);
        AdminBrokerResource brokers = admin(routes, offsets, forwarded, nodes, topicStats, use);
        nodes(routes, forwarded, nodes, use);
        new HistoryResource(topicStats, insight, services.cluster(), forwarded, nodes, config.nodeId())
                .addTo(routes, vertx);
        new ClusterHealthResource(
                        services.logDirs(),
                        insight.history(),
                        services.disks().reserve(),
                        health,
                        nodes,
                        config.nodeId())
                .addTo(routes);
        new ConsoleAddresses(config.http(), nodes, config.nodeId()).addTo(routes);
        alerts(vertx, routes, nodes, health, serves);
        new QuotaResource(
                        services.quotas(),
                        new QuotaService(changing.metadata(), services.cluster()),
                        nodes,
                        clock,
                        config.nodeId())
                .addTo(routes);
        Optional<String> readOnly =
                config.http().readOnly() ? Optional.of(ReadOnlyServices.SENTENCE) : Optional.empty();
        ScatterGather patient = new ScatterGather(forwarded, services.cluster(), MIRROR_TIMEOUT_MS);
        new MirrorResource(services.mirrors(), services.cluster(), nodes, patient, readOnly).addTo(routes);
        people(vertx, routes);
        return state(brokers, insight.totals());
    }

    private AdminBrokerResource admin(
            RouteTable.Builder routes,
            RoutedOffsets offsets,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            TopicStats figures,
            TopicUsage use) {
        NodeServices tentative = services.tentative();
        RetentionEffects effects = new RetentionEffects(
                services.cluster(),
                services.configs(),
                insight.replicas(),
                services.tiering().map(Tiering::losses),
                nodes);
        new AdminTopicResource(
                        services.cluster(),
                        insight.quorum(),
                        changing.topics(),
                        tentative.topics(),
                        changing.configs(),
                        figures,
                        use,
                        effects)
                .addTo(routes);
        new DeletedTopicResource(services.cluster(), changing.topics(), tentative.topics(), services.tiering())
                .addTo(routes);
        new StoredTopicResource(
                        services.cluster(),
                        services.configs(),
                        services.tiering().map(Tiering::standing),
                        nodes,
                        config.nodeId())
                .addTo(routes);
        new AdminReassignmentResource(services.cluster(), changing.partitions(), tentative.partitions()).addTo(routes);
        new RebalanceResource(services.cluster(), insight.replicas(), nodes).addTo(routes);
        GroupDescriptions descriptions = new GroupDescriptions(services.groups(), services.cluster());
        GroupOffsetReset reset = new GroupOffsetReset(changing.groups(), descriptions, offsets, services.cluster());
        new AdminGroupResource(
                        changing.groups(),
                        services.coordinators(),
                        forwarded,
                        services.cluster(),
                        nodes,
                        services.insight(),
                        () -> UnavailablePartitions.of(
                                services.cluster().image(), insight.quorum().get()),
                        descriptions,
                        reset)
                .addTo(routes);
        new GroupMonitorResource(services.insight(), services.coordinators(), forwarded).addTo(routes);
        new StreamsGroupResource(services.groups(), services.coordinators(), forwarded).addTo(routes);
        AdminBrokerResource brokers = new AdminBrokerResource(
                services.cluster(),
                insight.quorum(),
                changing.configs(),
                services.logDirs(),
                forwarded,
                effects,
                config.nodeId());
        brokers.addTo(routes);
        return brokers;
    }

    /** Routes through which brokers report on themselves and their partitions. */
    private void nodes(RouteTable.Builder routes, ForwardedRequests forwarded, ScatterGather nodes, TopicUsage use) {
        int nodeId = config.nodeId();
        new AdminNodeResource(services.cluster(), changing.configs(), insight.instances(), forwarded, nodeId)
                .addTo(routes);
        new ReplicaResource(new TopicViews(services.cluster()), insight, forwarded, nodes, services.doubt(), nodeId)
                .addTo(routes);
        new TimelineResource(new TopicViews(services.cluster()), insight.times(), nodes).addTo(routes);
        new TopicPurge(services.cluster(), changing.data().offsets(), nodes, use, nodeId).addTo(routes);
        new AdminTransactionResource(
                        changing.transactions(),
                        services.transactionOwners(),
                        services.coordinators(),
                        forwarded,
                        nodes,
                        clock,
                        nodeId)
                .addTo(routes);
    }

    private void alerts(
            Vertx vertx,
            RouteTable.Builder routes,
            ScatterGather nodes,
            Supplier<List<HealthCheck>> health,
            BooleanSupplier serves) {
        LocalAlertDetector here = new LocalAlertDetector(
                services.insight(),
                new MirrorHealthChecks(
                        services.mirrors()::links,
                        services.configs().effective().alerts().afterMs()),
                () -> services.tables().findings(clock.nowMs()),
                services.logDirs(),
                insight,
                services.disks().reserve(),
                lastingMs -> services.tiering()
                        .map(tiering -> tiering.complaints(lastingMs))
                        .orElseGet(() -> MissingRemoteStorageAlert.complaints(
                                services.cluster().image(), config.nodeId())),
                health,
                clock,
                clock::nowMs,
                config.nodeId());
        AlertAggregator board = new AlertAggregator(
                services.cluster(), insight.quorum(), here, services.configs(), nodes, clock, clock::nowMs);
        long intervalMs = config.groups().alerts().checkIntervalMs();
        board.start(vertx, intervalMs);
        BooleanSupplier isOurs = () -> serves.getAsBoolean()
                && insight.quorum().get().isReporter(services.cluster().image(), config.nodeId());
        AlertNotifier delivery = new AlertNotifier(
                vertx, board, services.configs(), services.cluster(), clock, clock::nowMs, isOurs, intervalMs);
        delivery.start();
        new AlertResource(board, delivery, changing.configs(), clock::nowMs).addTo(routes);
    }

    /** Routes for users and permissions. */
    private void people(Vertx vertx, RouteTable.Builder routes) {
        AclAuthorizer control = services.access();
        new SecurityRoutes(
                        vertx,
                        new UserService(changing.metadata(), services.cluster()),
                        new AccessService(changing.metadata(), services.cluster(), control),
                        control,
                        UnauthenticatedPorts.withoutLogin(config),
                        config.listeners().stream()
                                .map(config::protocol)
                                .filter(SecurityProtocol::hasLogin)
                                .max(Comparator.comparing(SecurityProtocol::isEncrypted))
                                .map(Enum::name))
                .addTo(routes);
    }

    private JsonArray otherClusters() {
        JsonArray clusters = new JsonArray();
        services.configs().effective().otherConsoles().forEach(named -> {
            int equals = named.indexOf('=');
            clusters.add(
                    new JsonObject().put("name", named.substring(0, equals)).put("url", named.substring(equals + 1)));
        });
        return clusters;
    }

    /**
     * The cluster state and this broker's traffic. The values are counters, so the console can derive rates from two
     * samples.
     */
    private Supplier<JsonObject> state(AdminBrokerResource brokers, NodeTotals totals) {
        return () -> {
            Counts traffic = totals.traffic();
            return brokers.overview()
                    .put("read_only", config.http().readOnly())
                    .put("time_ms", clock.nowMs())
                    .put("clusters", otherClusters())
                    .put(
                            "node",
                            new JsonObject()
                                    .put("id", config.nodeId())
                                    .put("records_in", traffic.recordsIn())
                                    .put("bytes_in", traffic.bytesIn())
                                    .put("bytes_out", traffic.bytesOut())
                                    .put("appends", traffic.appends())
                                    .put("failed_appends", traffic.failedAppends())
                                    .put("fetches", traffic.fetches())
                                    .put("log_bytes", totals.logBytes())
                                    .put("produce_p99_ms", totals.p99Ms("Produce"))
                                    .put("fetch_p99_ms", totals.p99Ms("Fetch"))
                                    .put("flush_p99_ms", totals.flushP99Ms()));
        };
    }
}
