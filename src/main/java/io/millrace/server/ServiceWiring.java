package io.millrace.server;

import io.millrace.cluster.metadata.ClusterWideMetadata;
import io.millrace.cluster.quota.QuotaExchange;
import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.Extensions;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.coordinator.group.service.GroupMonitor;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LagReader;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.OffsetLookups;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.coordinator.group.service.ShareProgress;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.coordinator.transaction.service.TransactionOwners;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.ReadServices;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.kafka.api.data.DataApis;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.BrokerDataCheck;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.ExpiredTokenCleaner;
import io.millrace.metadata.service.InternalTopicRepair;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.service.ViewValidator;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.disk.DeletedTopicPurger;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.disk.DiskSpaceReclaimer;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.disk.TopicSpace;
import io.millrace.partition.housekeeping.ReplicaMoves;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.logdir.HostedLogDirService;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.HostedFetchService;
import io.millrace.partition.service.HostedOffsetService;
import io.millrace.partition.service.HostedProduceService;
import io.millrace.partition.service.HostedProducerStateService;
import io.millrace.partition.service.InternalAppends;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ReadSource;
import io.millrace.partition.service.ReaderPositions;
import io.millrace.partition.service.RemoteRangeDeletions;
import io.millrace.partition.service.ReplicaSelector;
import io.millrace.partition.service.ScheduleValidator;
import io.millrace.partition.service.StaleAclFetchGuard;
import io.millrace.partition.service.ViewReader;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.service.DeletionDrain;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Creates the services of a broker from its components, and starts the background work that only they need. Used only
 * during broker startup.
 */
final class ServiceWiring {
    /** A client may use this much unused quota in a burst. It matches the ten seconds over which Kafka averages. */
    private static final long QUOTA_WINDOW_MS = 10_000;

    private final BrokerContext broker;
    private final Extensions extensions;
    private final BrokerConfig config;
    private final MetadataWiring metadata;
    private final ControllerVerticle cluster;
    private final PartitionWiring partitions;
    private final HostedPartitions hosted;
    private final LeadershipCheck leadership;
    private final BlockingPool coldReads;
    private final CoordinatorWiring coordinators;
    private final AuditLog auditLog;

    ServiceWiring(
            FeatureContext context,
            MetadataWiring metadata,
            PartitionWiring partitions,
            CoordinatorWiring coordinators,
            AuditLog auditLog) {
        this.auditLog = auditLog;
        this.broker = context.broker();
        this.extensions = context.extensions();
        this.config = broker.config();
        this.metadata = metadata;
        this.cluster = metadata.controller();
        this.partitions = partitions;
        this.hosted = partitions.openPartitions().directory();
        this.coldReads = partitions.openPartitions().coldReads();
        this.leadership = context.shardHosts().leadershipCheck();
        this.coordinators = coordinators;
    }

    BrokerServices start(List<BrokerFeature> features, Supplier<List<BrokenLink>> brokenLinks) throws IOException {
        for (BrokerFeature feature : features) {
            feature.prepareReads();
        }
        Controller decisions = metadata.decisions();
        EventBusPeerCalls peers = Peers.of(broker.resources(), broker.nodeId());
        MetadataCommands commands = new ClusterWideMetadata(broker.nodeId(), cluster, cluster, peers);
        TimedWait.await("the metadata request handler to start", ClusterWideMetadata.serve(peers, cluster));
        ViewValidator views = extensions.find(ViewValidator.class).orElse(ViewValidator.UNAVAILABLE);
        DeletionDrain drain = new DeletionDrain(broker.vertx(), broker.clock(), cluster, peers);
        TimedWait.await(
                "the drain of deleted topics to start",
                drain.serve(
                        hosted,
                        coordinators.groups().shards(),
                        coordinators.transactions().service()));
        TopicService topics = new TopicService(commands, decisions, views, drain);
        InternalTopicService internalTopics = new InternalTopicService(cluster, topics);
        FetchService logs = fetches();
        Optional<ViewReader> viewReader =
                extensions.find(ViewReader.Factory.class).map(factory -> factory.create(logs));
        FetchService fetches = viewReader.<FetchService>map(reader -> reader).orElse(logs);
        DiskSpaceMonitor disks = diskSpaceMonitor(peers);
        ReadServices reads = new ReadServices(peers, internalTopics, fetches, disks);
        features.forEach(feature -> feature.prepareWrites(reads));
        ProduceValidator validator = extensions.find(ProduceValidator.class).orElse(ProduceValidator.UNAVAILABLE);
        DataApis.Services data = data(fetches, validator, disks.lowSpaceState());
        ReplicaMoves moves = partitions.moves();
        KeptLogReports keptLogs = keptLogs(peers);
        TopicSpace topicSpace = reclaimDiskSpace(disks, keptLogs, peers);
        ConfigService configs = new ConfigService(
                commands, decisions, cluster, config, views, topicSpace::retentionWarning, brokenLinks);
        RoutedAppends internalAppends = internalAppends(peers);
        new AuditLogWiring(broker, auditLog).start(internalAppends, internalTopics);
        ReaderPositions positions =
                new ReaderPositions(broker.nodeId(), config.housekeeping().readerGraceMs(), hosted, cluster, peers);
        broker.steps().done("the reports of reader positions", positions.start(broker.vertx())::run);
        GroupService groups = coordinators.groups().service(cluster, positions);
        LogViews logViews = new LogViews(broker.nodeId(), hosted, cluster, leadership, coldReads, peers, viewReader);
        RaisedAlerts groupAlerts = new RaisedAlerts(broker.vertx(), broker.clock());
        ShareProgress shares = extensions.find(ShareProgress.class).orElse(ShareProgress.UNAVAILABLE);
        GroupMonitor groupMonitor =
                groupMonitor(groups, new LagReader(logViews, peers, data.lookups(), shares), positions, groupAlerts);
        Runnable stopTokenCleaner = new ExpiredTokenCleaner(commands, cluster, broker.nodeId(), broker.clock())
                .start(broker.vertx(), config.delegationTokens().expiryCheckIntervalMs());
        broker.steps().done("delegation token expiration", stopTokenCleaner::run);
        InternalTopicRepair repair = new InternalTopicRepair(commands, cluster, config, broker.clock());
        Runnable stopRepair = repair.start(broker.vertx());
        broker.steps().done("internal topic repair", stopRepair::run);
        BrokerServices services = new BrokerServices(
                config,
                cluster,
                peers,
                commands,
                decisions,
                topics,
                internalTopics,
                repair,
                configs,
                new PartitionAdminService(
                        commands, decisions, BrokerDataCheck.allOf(extensions.all(BrokerDataCheck.class))),
                data,
                logViews,
                new HostedLogDirService(broker.resources().logs(), hosted, cluster, moves, coldReads),
                new CoordinatorLookup(
                        cluster, internalTopics, partitions.owners().isolationError(), partitions.minorityError()),
                groups,
                groupMonitor,
                groupAlerts,
                coordinators.transactions().service(),
                coordinators.producerIds(),
                new TransactionOwners(broker.vertx(), cluster, broker.nodeId(), broker.clock()),
                quotas(peers),
                new ClientMetricsStore(broker.clock()),
                disks,
                topicSpace,
                keptLogs,
                drain,
                auditLog,
                internalAppends,
                partitions.staleAclError());

        features.forEach(feature -> feature.start(services));
        return services;
    }

    private QuotaMeters quotas(EventBusPeerCalls peers) {
        QuotaMeters meters =
                new QuotaMeters(() -> cluster.image().security().quotas(), QUOTA_WINDOW_MS, broker.clock());
        QuotaExchange exchange = new QuotaExchange(
                broker.nodeId(), () -> metadata.config().clusterWideQuotas(), cluster, peers, meters, broker.clock());
        Runnable end = exchange.start(broker.vertx());
        broker.steps().done("cluster-wide quota sharing", end::run);
        return meters;
    }

    private DiskSpaceMonitor diskSpaceMonitor(EventBusPeerCalls peers) {
        DiskSpaceMonitor disks = new DiskSpaceMonitor(
                broker.nodeId(),
                () -> metadata.config().diskMinFreeBytes(),
                broker.resources().logs(),
                hosted,
                cluster,
                coldReads,
                peers,
                broker.clock());
        Runnable end = disks.start(broker.vertx());
        broker.steps().done("the disk monitor", end::run);
        return disks;
    }

    private KeptLogReports keptLogs(EventBusPeerCalls peers) {
        LogManager logs = broker.resources().logs();
        KeptLogReports reports = new KeptLogReports(logs, cluster, peers, coldReads, broker.clock());
        TimedWait.await("the reports of deleted topics to start", reports.serve());
        return reports;
    }

    private TopicSpace reclaimDiskSpace(DiskSpaceMonitor disks, KeptLogReports reports, EventBusPeerCalls peers) {
        LogManager logs = broker.resources().logs();
        BlockingPool lane = broker.scheduler().lane("The reclamation of disk space", 1);
        broker.steps().doneAsync("the reclamation of disk space", lane::drain);
        DeletedTopicPurger purger = new DeletedTopicPurger(
                broker.nodeId(), metadata::config, logs, reports, cluster, cluster, lane, broker.clock(), auditLog);
        broker.steps().done("the expiry of deleted topics", purger.start(broker.vertx())::run);
        DiskSpaceReclaimer reclaimer = new DiskSpaceReclaimer(
                broker.vertx(), broker.nodeId(), disks, logs, hosted, cluster, purger, lane, broker.clock());
        broker.steps().done("the checks for low disk space", reclaimer.start()::run);
        TopicSpace space =
                new TopicSpace(broker.nodeId(), metadata::config, cluster, hosted, disks, reclaimer, coldReads, peers);
        TimedWait.await("the reports of disk space to start", space.serve());
        broker.steps().done("the checks of size limits", space.logWarnings(broker.vertx())::run);
        return space;
    }

    private FetchService fetches() {
        return new HostedFetchService(
                broker.vertx(),
                broker.clock(),
                hosted,
                cluster,
                leadership,
                new ReplicaSelector(cluster, config.fetchFromFollower()),
                coldReads,
                extensions.find(ReadSource.class));
    }

    private DataApis.Services data(FetchService fetches, ProduceValidator validator, LowDiskSpaceState reserve) {
        Vertx vertx = broker.vertx();
        return new DataApis.Services(
                new HostedProduceService(
                        vertx,
                        broker.clock(),
                        hosted,
                        partitions.owners(),
                        cluster,
                        coordinators.transactions().verification(),
                        validator,
                        extensions.find(ScheduleValidator.class).orElse(ScheduleValidator.UNAVAILABLE),
                        reserve,
                        partitions.staleAclError()),
                new StaleAclFetchGuard(fetches, partitions.staleAclError(), vertx),
                new HostedOffsetService(
                        vertx,
                        hosted,
                        cluster,
                        leadership,
                        coldReads,
                        extensions.find(ReadSource.class),
                        new RemoteRangeDeletions(cluster, broker.nodeId())),
                new HostedProducerStateService(vertx, hosted, cluster),
                coordinators.markers(),
                new OffsetLookups(broker.clock()));
    }

    private RoutedAppends internalAppends(EventBusPeerCalls peers) {
        InternalAppends own = new InternalAppends(
                broker.vertx(),
                broker.clock(),
                hosted,
                partitions.owners(),
                cluster,
                Set.of(InternalTopics.AUDIT, InternalTopics.STREAM_CHECKPOINTS));
        return RoutedAppends.forInternalTopics(own, cluster, peers, broker.nodeId());
    }

    private GroupMonitor groupMonitor(
            GroupService groups, LagReader lags, ReaderPositions positions, RaisedAlerts raised) {
        GroupMonitor monitor = coordinators.groups().createMonitor(groups, lags, positions, raised);
        broker.steps().done("the group monitor", monitor::stop);
        monitor.start(config.groups().alerts().checkIntervalMs());
        return monitor;
    }
}
