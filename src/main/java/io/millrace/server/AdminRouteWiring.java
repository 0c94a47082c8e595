package io.millrace.server;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.common.Clock;
import io.millrace.common.Extensions;
import io.millrace.common.config.AlertConfig;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.SecurityProtocol;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.HttpContext;
import io.millrace.http.HealthCheck;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.AdminBrokerResource;
import io.millrace.http.admin.AdminNodeResource;
import io.millrace.http.admin.AdminReassignmentResource;
import io.millrace.http.admin.AdminTopicResource;
import io.millrace.http.admin.AdminTransactionResource;
import io.millrace.http.admin.BrokerRetirementResource;
import io.millrace.http.admin.ClusterHealthResource;
import io.millrace.http.admin.ClusterStream;
import io.millrace.http.admin.ConsoleAddresses;
import io.millrace.http.admin.CoreDependents;
import io.millrace.http.admin.GroupConfigResource;
import io.millrace.http.admin.HistoryResource;
import io.millrace.http.admin.OpenTransactions;
import io.millrace.http.admin.RebalanceResource;
import io.millrace.http.admin.ReplicaResource;
import io.millrace.http.admin.ResizeResource;
import io.millrace.http.admin.RetentionEffects;
import io.millrace.http.admin.TimelineResource;
import io.millrace.http.admin.TopicDeletionResource;
import io.millrace.http.admin.TopicPurge;
import io.millrace.http.admin.TopicStats;
import io.millrace.http.admin.TopicUsage;
import io.millrace.http.alert.AlertAggregator;
import io.millrace.http.alert.AlertNotifier;
import io.millrace.http.alert.AlertReceivers;
import io.millrace.http.alert.AlertResource;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.AuthorizerComparison;
import io.millrace.http.alert.HotPartitionAlerts;
import io.millrace.http.alert.LastBackup;
import io.millrace.http.alert.LedgerReplica;
import io.millrace.http.alert.LocalAlert;
import io.millrace.http.alert.LocalAlertDetector;
import io.millrace.http.checklist.BrokerInspector;
import io.millrace.http.checklist.ChecklistResource;
import io.millrace.http.clients.ClientResource;
import io.millrace.http.clients.TopicActivityResource;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RecordCounts;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.deleted.DeletedTopicDescriptions;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.http.group.AdminGroupResource;
import io.millrace.http.group.GroupMonitorResource;
import io.millrace.http.group.StreamsGroupResource;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.quota.QuotaResource;
import io.millrace.http.user.SecurityRoutes;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.service.QuotaService;
import io.millrace.metadata.service.UserService;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.HotPartitionDetector;
import io.millrace.monitoring.NodeTotals;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.partition.service.ReadSource;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.server.port.UnauthenticatedPorts;
import io.millrace.service.GroupAdminService;
import io.millrace.service.OffsetResetService;
import io.millrace.service.PartitionPurge;
import io.millrace.service.RestoredProducers;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Registers the HTTP admin routes used by operators and the console. Used only during broker startup. */
final class AdminRouteWiring {

    private final BrokerConfig config;
    private final Clock clock;
    /** The services for read requests. */
    private final BrokerServices services;
    /** The services for mutating requests. */
    private final BrokerServices mutatingServices;

    private final BrokerDiagnostics diagnostics;
    private final TopicDependents dependents;

    private final List<BrokerFeature> features;
    private final Extensions extensions;
    private final List<AlertSource> alertSources;

    AdminRouteWiring(
            HttpContext http,
            Clock clock,
            List<BrokerFeature> features,
            Extensions extensions,
            List<AlertSource> alertSources) {
        this.config = http.services().config();
        this.clock = clock;
        this.services = http.services();
        this.mutatingServices = http.mutatingServices();
        this.diagnostics = http.diagnostics();
        this.dependents = http.dependents();
        this.features = features;
        this.extensions = extensions;
        this.alertSources = alertSources;
    }

    /** Adds the routes and returns a supplier of the current cluster and broker state. */
    Supplier<ClusterStream.ClusterState> addTo(
            Vertx vertx,
            RouteTable.Builder routes,
            RoutedOffsets offsets,
            ForwardedRequests forwarded,
            ScatterGather allBrokers,
            Supplier<List<HealthCheck>> health,
            BooleanSupplier isServing) {
        TopicStats topicStats = new TopicStats(services.cluster(), diagnostics, allBrokers, clock);
        TopicUsage use = new TopicUsage(
                services.cluster(),
                diagnostics,
                services.groupDiagnostics(),
                services.data().producers(),
                allBrokers,
                clock::nowMs);
        dependents.add(new CoreDependents(services.cluster(), use));
        AdminBrokerResource brokers = admin(vertx, routes, offsets, forwarded, allBrokers, topicStats, use);
        addBrokerRoutes(vertx, routes, forwarded, allBrokers, use);
        new HistoryResource(topicStats, diagnostics, services.cluster(), forwarded, allBrokers, config.nodeId())
                .addTo(routes, vertx);
        new ClusterHealthResource(
                        services.logDirs(),
                        IsrMapWiring.logDirReports(services, diagnostics.history()),
                        diagnostics.isrMap(),
                        health,
                        allBrokers,
                        config.nodeId())
                .addTo(routes);
        new ConsoleAddresses(config.http(), allBrokers, config.nodeId()).addTo(routes);
        addAlertRoutes(vertx, routes, allBrokers, health, isServing);
        new QuotaResource(
                        services.quotas(),
                        new QuotaService(mutatingServices.metadata(), services.cluster()),
                        allBrokers,
                        clock,
                        config.nodeId())
                .addTo(routes);
        TopicViews topics = new TopicViews(services.cluster());
        new ClientResource(vertx, diagnostics.clients(), topics, allBrokers).addTo(routes);
        new TopicActivityResource(vertx, diagnostics, topics, allBrokers, clock).addTo(routes);
        addSecurityRoutes(vertx, routes);
        return state(brokers, diagnostics.totals());
    }

    private AdminBrokerResource admin(
            Vertx vertx,
            RouteTable.Builder routes,
            RoutedOffsets offsets,
            ForwardedRequests forwarded,
            ScatterGather allBrokers,
            TopicStats metrics,
            TopicUsage use) {
        BrokerServices dryRun = services.dryRun();
        RetentionEffects effects = new RetentionEffects(
                services.cluster(),
                services.configs(),
                diagnostics.replicas().leaderRecords(),
                extensions.find(ReadSource.class),
                allBrokers);
        new AdminTopicResource(
                        services.cluster(),
                        diagnostics.quorum(),
                        mutatingServices.topics(),
                        mutatingServices.configs(),
                        metrics,
                        use,
                        effects)
                .addTo(routes);
        new TopicDeletionResource(
                        services.cluster(),
                        mutatingServices.topics(),
                        dryRun.topics(),
                        services.topicSpace(),
                        use,
                        dependents,
                        new OpenTransactions(services.cluster(), services.transactions(), services.drain(), allBrokers),
                        new DeletedTopicDescriptions(config, services.cluster(), services.keptLogs(), clock))
                .addTo(routes);
        new AdminReassignmentResource(
                        services.cluster(), services.configs(), mutatingServices.partitions(), dryRun.partitions())
                .addTo(routes);
        new ResizeResource(services.cluster(), mutatingServices.partitions(), dryRun.partitions()).addTo(routes);
        new RebalanceResource(services.cluster(), diagnostics.replicas(), allBrokers).addTo(routes);
        GroupAdminService groups = new GroupAdminService(
                vertx,
                mutatingServices.groups(),
                extensions.find(ShareStartOffsets.class).orElse(ShareStartOffsets.UNSUPPORTED));
        new AdminGroupResource(
                        groups,
                        services.coordinators(),
                        forwarded,
                        services.cluster(),
                        allBrokers,
                        services.groupDiagnostics(),
                        () -> UnavailablePartitions.of(
                                services.cluster().image(), diagnostics.quorum().get()),
                        new OffsetResetService(vertx, groups, offsets::find, services.cluster()),
                        new RecordCounts(
                                services.cluster(), diagnostics.replicas().leaderRecords(), allBrokers))
                .addTo(routes);
        new GroupMonitorResource(services.groupDiagnostics(), services.coordinators(), forwarded).addTo(routes);
        new GroupConfigResource(services.cluster(), mutatingServices.configs()).addTo(routes);
        new StreamsGroupResource(services.groups(), services.coordinators(), forwarded).addTo(routes);
        AdminBrokerResource brokers = new AdminBrokerResource(
                services.cluster(),
                diagnostics.quorum(),
                mutatingServices.configs(),
                services.logDirs(),
                forwarded,
                effects,
                config.nodeId());
        brokers.addTo(routes);
        return brokers;
    }

    /** Routes through which brokers report on themselves and their partitions. */
    private void addBrokerRoutes(
            Vertx vertx,
            RouteTable.Builder routes,
            ForwardedRequests forwarded,
            ScatterGather allBrokers,
            TopicUsage use) {
        int nodeId = config.nodeId();
        new AdminNodeResource(
                        services.cluster(),
                        mutatingServices.configs(),
                        mutatingServices.partitions(),
                        services.dryRun().partitions(),
                        diagnostics.instances(),
                        forwarded,
                        nodeId)
                .addTo(routes);
        new BrokerRetirementResource(mutatingServices.metadata()).addTo(routes);
        new ReplicaResource(
                        new TopicViews(services.cluster()),
                        diagnostics,
                        forwarded,
                        allBrokers,
                        services.staleAclError(),
                        nodeId)
                .addTo(routes);
        new TimelineResource(new TopicViews(services.cluster()), diagnostics.times(), allBrokers).addTo(routes);
        new TopicPurge(
                        services.cluster(),
                        new PartitionPurge(
                                vertx,
                                mutatingServices.data().offsets(),
                                diagnostics.replicas().leaderRecords()),
                        allBrokers,
                        use,
                        dependents,
                        nodeId)
                .addTo(routes);
        new AdminTransactionResource(
                        mutatingServices.transactions(),
                        services.transactionOwners(),
                        services.coordinators(),
                        forwarded,
                        allBrokers,
                        clock,
                        nodeId)
                .addTo(routes);
    }

    private void addAlertRoutes(
            Vertx vertx,
            RouteTable.Builder routes,
            ScatterGather allBrokers,
            Supplier<List<HealthCheck>> health,
            BooleanSupplier isServing) {
        HotPartitionAlerts hotPartitions = startHotPartitionAlerts(vertx, allBrokers);
        List<AlertSource> sources = new ArrayList<>(alertSources);
        sources.add(hotPartitions);
        sources.add(new StoppedProducerAlert(
                new RestoredProducers(vertx, diagnostics.clients(), services.cluster(), services.peers()),
                clock,
                config.groups().alerts().checkIntervalMs()));
        sources.add(() -> services.internalTopicRepair().recentReports().stream()
                .map(report ->
                        LocalAlert.warning("internal_topic_corrected", report.message(), "topic", report.topic()))
                .toList());
        AuthorizerComparison authorizers = new AuthorizerComparison(config);
        authorizers.start(vertx, allBrokers, config.groups().alerts().checkIntervalMs());
        sources.add(authorizers);
        features.forEach(feature -> sources.addAll(feature.alerts()));
        LocalAlertDetector detector = new LocalAlertDetector(
                services.groupDiagnostics(),
                sources,
                services.logDirs(),
                diagnostics,
                services.disks().lowSpaceState(),
                health,
                clock,
                clock::nowMs,
                config.nodeId());
        LedgerReplica ledger = new LedgerReplica(
                vertx,
                allBrokers,
                config.primaryLogDir(),
                services.cluster().image().clusterId(),
                config.nodeId());
        AlertAggregator aggregator = new AlertAggregator(
                services.cluster(),
                diagnostics.quorum(),
                detector,
                ledger,
                services.configs(),
                allBrokers,
                clock,
                clock::nowMs);
        long intervalMs = config.groups().alerts().checkIntervalMs();
        aggregator.start(vertx, intervalMs);
        BooleanSupplier isReporter = () -> isServing.getAsBoolean()
                && diagnostics.quorum().get().isReporter(services.cluster().image(), config.nodeId());
        AlertReceivers receivers = new AlertReceivers(vertx, services.configs(), allBrokers, clock::nowMs);
        AlertNotifier notifier = new AlertNotifier(
                vertx,
                aggregator,
                ledger,
                diagnostics.quorum(),
                receivers,
                services.cluster(),
                clock,
                clock::nowMs,
                isReporter,
                intervalMs);
        notifier.start();
        new AlertResource(aggregator, notifier, receivers, hotPartitions, mutatingServices.configs(), clock::nowMs)
                .addTo(routes);
        BrokerInspector inspector = new BrokerInspector(
                vertx,
                services.configs(),
                services.logDirs(),
                extensions.all(LastBackup.class),
                UnauthenticatedPorts.unencrypted(config),
                BuildVersion.text(),
                clock);
        new ChecklistResource(
                        services.cluster(), services.configs(), aggregator, receivers, inspector, allBrokers, clock)
                .addTo(routes);
    }

    private HotPartitionAlerts startHotPartitionAlerts(Vertx vertx, ScatterGather allBrokers) {
        HotPartitionDetector detector = new HotPartitionDetector(diagnostics, config.nodeId());
        vertx.setPeriodic(config.groups().alerts().checkIntervalMs(), tick -> {
            AlertConfig alerts = services.configs().effective().alerts();
            detector.check(
                    services.cluster().image(),
                    alerts.hotPartitionBytesPerSecond(),
                    alerts.afterMs(),
                    clock.monotonicMs());
        });
        return new HotPartitionAlerts(detector, allBrokers, services.staleAclError());
    }

    /** Routes for users and permissions. */
    private void addSecurityRoutes(Vertx vertx, RouteTable.Builder routes) {
        AclAuthorizer control = services.access();
        new SecurityRoutes(
                        vertx,
                        new UserService(mutatingServices.metadata(), services.cluster()),
                        new AccessService(mutatingServices.metadata(), services.cluster(), control),
                        control,
                        UnauthenticatedPorts.unauthenticated(config),
                        config.listeners().stream()
                                .map(config::protocol)
                                .filter(SecurityProtocol::usesSasl)
                                .max(Comparator.comparing(SecurityProtocol::isEncrypted))
                                .map(Enum::name),
                        clock)
                .addTo(routes);
    }

    private List<ClusterStream.OtherCluster> otherClusters() {
        return services.configs().effective().otherConsoleUrls().stream()
                .map(named -> named.split("=", 2))
                .map(parts -> new ClusterStream.OtherCluster(parts[0], parts[1]))
                .toList();
    }

    /**
     * The cluster state and this broker's traffic. The values are counters, so the console can derive rates from two
     * samples.
     */
    private Supplier<ClusterStream.ClusterState> state(AdminBrokerResource brokers, NodeTotals totals) {
        return () -> {
            Counts traffic = totals.traffic();
            var counters = new ClusterStream.BrokerCounters(
                    config.nodeId(),
                    traffic.recordsIn(),
                    traffic.bytesIn(),
                    traffic.bytesOut(),
                    traffic.appends(),
                    traffic.failedAppends() + traffic.oversizedAppends(),
                    traffic.fetches(),
                    totals.logBytes(),
                    totals.p99Ms("Produce"),
                    totals.p99Ms("Fetch"),
                    totals.flushP99Ms());
            return new ClusterStream.ClusterState(
                    brokers.overview(), config.http().readOnly(), clock.nowMs(), otherClusters(), counters);
        };
    }
}
