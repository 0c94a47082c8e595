package io.millrace.server;

import io.millrace.cluster.metadata.ClusterWideMetadata;
import io.millrace.cluster.quota.QuotaExchange;
import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.Extensions;
import io.millrace.common.config.BrokerConfig;
import io.millrace.coordinator.group.service.GroupMonitor;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.coordinator.transaction.service.TransactionOwners;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.ReadServices;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.kafka.api.data.DataApis;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.ExpiredTokenCleaner;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.service.TopicService;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.housekeeping.ReplicaMoves;
import io.millrace.partition.logdir.HostedLogDirService;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.HostedFetchService;
import io.millrace.partition.service.HostedOffsetService;
import io.millrace.partition.service.HostedProduceService;
import io.millrace.partition.service.HostedProducerStateService;
import io.millrace.partition.service.InternalAppends;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ReadSource;
import io.millrace.partition.service.RemoteRangeDeletions;
import io.millrace.partition.service.ReplicaSelector;
import io.millrace.partition.service.StaleAclFetchGuard;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.quota.QuotaMeters;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;

/**
 * Creates the services of a broker from its components, and starts the background work that only they need. Used only
 * during broker startup.
 */
final class ServiceStartup {
    /** A client may use this much unused quota in a burst. It matches the ten seconds over which Kafka averages. */
    private static final long QUOTA_WINDOW_MS = 10_000;

    private final BrokerContext node;
    private final Extensions extensions;
    private final BrokerConfig config;
    private final NodeMetadata metadata;
    private final ControllerVerticle cluster;
    private final NodePartitions partitions;
    private final HostedPartitions directory;
    private final BlockingPool coldReads;
    private final Coordinators coordinators;
    private final AuditLog auditLog;

    ServiceStartup(
            FeatureContext context,
            NodeMetadata metadata,
            NodePartitions partitions,
            Coordinators coordinators,
            AuditLog auditLog) {
        this.auditLog = auditLog;
        this.node = context.broker();
        this.extensions = context.extensions();
        this.config = node.config();
        this.metadata = metadata;
        this.cluster = metadata.controller();
        this.partitions = partitions;
        this.directory = partitions.openPartitions().directory();
        this.coldReads = partitions.openPartitions().coldReads();
        this.coordinators = coordinators;
    }

    BrokerServices start(List<BrokerFeature> features) throws IOException {
        for (BrokerFeature feature : features) {
            feature.prepareReads();
        }
        Controller decisions = metadata.decisions();
        EventBusPeerCalls peers = Peers.of(node.resources(), node.nodeId());
        MetadataCommands commands = new ClusterWideMetadata(node.nodeId(), cluster, cluster, peers);
        ClusterWideMetadata.serve(peers, cluster).await();
        TopicService topics = new TopicService(commands, decisions);
        InternalTopicService internalTopics =
                new InternalTopicService(cluster, topics, config.cluster().expectedClusterSize());
        FetchService fetches = fetches();
        DiskSpaceMonitor disks = diskSpaceMonitor(peers);
        ReadServices reads = new ReadServices(peers, internalTopics, fetches, disks);
        features.forEach(feature -> feature.prepareWrites(reads));
        ProduceValidator validator = extensions.find(ProduceValidator.class).orElse(ProduceValidator.UNAVAILABLE);
        DataApis.Services data = data(fetches, validator, disks.lowSpaceState());
        ReplicaMoves moves = partitions.moves();
        ConfigService configs = new ConfigService(commands, decisions, cluster, config);
        new AuditLogWiring(node, auditLog).start(auditAppends(peers), internalTopics);
        GroupService groups = coordinators.groups().service(cluster);
        LogViews logViews = new LogViews(node.nodeId(), directory, cluster, coldReads, peers);
        RaisedAlerts groupAlerts = new RaisedAlerts(node.vertx(), node.clock());
        GroupMonitor groupMonitor = groupMonitor(groups, logViews, groupAlerts);
        Runnable endUpkeep = new ExpiredTokenCleaner(commands, cluster, node.nodeId(), node.clock())
                .start(node.vertx(), config.delegationTokens().expiryCheckIntervalMs());
        node.steps().done("delegation token expiration", endUpkeep::run);
        BrokerServices services = new BrokerServices(
                config,
                cluster,
                peers,
                commands,
                decisions,
                topics,
                internalTopics,
                configs,
                new PartitionAdminService(commands, decisions),
                data,
                logViews,
                new HostedLogDirService(node.resources().logs(), directory, cluster, moves, coldReads),
                new CoordinatorLookup(
                        cluster,
                        internalTopics,
                        config.groups().offsetsTopic(),
                        config.transactions().stateTopic(),
                        partitions.owners().isolationError()),
                groups,
                groupMonitor,
                groupAlerts,
                coordinators.transactions().service(),
                coordinators.producerIds(),
                new TransactionOwners(node.vertx(), cluster, node.nodeId()),
                quotas(peers),
                new ClientMetricsStore(node.clock()),
                disks,
                auditLog,
                partitions.staleAclError());

        features.forEach(feature -> feature.start(services));
        return services;
    }

    private QuotaMeters quotas(EventBusPeerCalls peers) {
        QuotaMeters meters = new QuotaMeters(() -> cluster.image().security().quotas(), QUOTA_WINDOW_MS, node.clock());
        QuotaExchange exchange = new QuotaExchange(
                node.nodeId(), () -> metadata.config().clusterWideQuotas(), cluster, peers, meters, node.clock());
        Runnable end = exchange.start(node.vertx());
        node.steps().done("cluster-wide quota sharing", end::run);
        return meters;
    }

    private DiskSpaceMonitor diskSpaceMonitor(EventBusPeerCalls peers) {
        DiskSpaceMonitor disks = new DiskSpaceMonitor(
                node.nodeId(),
                () -> metadata.config().diskMinFreeBytes(),
                node.resources().logs(),
                directory,
                cluster,
                coldReads,
                peers,
                node.clock());
        Runnable end = disks.start(node.vertx());
        node.steps().done("the disk monitor", end::run);
        return disks;
    }

    private FetchService fetches() {
        return new HostedFetchService(
                node.vertx(),
                node.clock(),
                directory,
                cluster,
                new ReplicaSelector(cluster, config.fetchFromFollower()),
                coldReads,
                extensions.find(ReadSource.class));
    }

    private DataApis.Services data(FetchService fetches, ProduceValidator validator, LowDiskSpaceState reserve) {
        Vertx vertx = node.vertx();
        return new DataApis.Services(
                new HostedProduceService(
                        vertx,
                        node.clock(),
                        directory,
                        partitions.owners(),
                        cluster,
                        coordinators.transactions().verification(),
                        validator,
                        reserve,
                        partitions.staleAclError()),
                new StaleAclFetchGuard(fetches, partitions.staleAclError(), vertx),
                new HostedOffsetService(
                        vertx,
                        directory,
                        cluster,
                        coldReads,
                        extensions.find(ReadSource.class),
                        new RemoteRangeDeletions(cluster, node.nodeId())),
                new HostedProducerStateService(vertx, directory, cluster),
                coordinators.markers());
    }

    private RoutedAppends auditAppends(EventBusPeerCalls peers) {
        InternalAppends own = new InternalAppends(
                node.vertx(), node.clock(), directory, partitions.owners(), cluster, InternalTopics.AUDIT);
        return RoutedAppends.forAuditLog(own, cluster, peers, node.nodeId());
    }

    private GroupMonitor groupMonitor(GroupService groups, LogViews logViews, RaisedAlerts raised) {
        GroupMonitor watch = coordinators.groups().createMonitor(groups, logViews, raised);
        node.steps().done("the group monitor", watch::stop);
        watch.start(config.groups().alerts().checkIntervalMs());
        return watch;
    }
}
