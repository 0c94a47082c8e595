package io.millrace.node;

import io.millrace.api.data.DataApis;
import io.millrace.audit.AuditTrail;
import io.millrace.cluster.InternalTopics;
import io.millrace.cluster.controller.Controller;
import io.millrace.cluster.runtime.ControllerVerticle;
import io.millrace.cluster.runtime.MetadataCommands;
import io.millrace.config.BrokerConfig;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.partition.PartitionDirectory;
import io.millrace.partition.housekeeping.ReplicaMoves;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.peer.EventBusPeerCalls;
import io.millrace.quota.QuotaMeters;
import io.millrace.service.clients.ClientFigures;
import io.millrace.service.data.DoubtedFetches;
import io.millrace.service.data.FetchService;
import io.millrace.service.data.HostedFetchService;
import io.millrace.service.data.HostedOffsetService;
import io.millrace.service.data.HostedProduceService;
import io.millrace.service.data.HostedProducerStateService;
import io.millrace.service.data.InternalAppends;
import io.millrace.service.data.RecordGuard;
import io.millrace.service.data.ReplicaSelector;
import io.millrace.service.disk.DiskReserve;
import io.millrace.service.disk.DiskWatch;
import io.millrace.service.group.GroupService;
import io.millrace.service.group.GroupWatch;
import io.millrace.service.group.LogViews;
import io.millrace.service.group.RaisedAlerts;
import io.millrace.service.metadata.ClusterWideMetadata;
import io.millrace.service.metadata.ConfigService;
import io.millrace.service.metadata.CoordinatorLookup;
import io.millrace.service.metadata.InternalTopicService;
import io.millrace.service.metadata.PartitionAdminService;
import io.millrace.service.metadata.TokenUpkeep;
import io.millrace.service.metadata.TopicService;
import io.millrace.service.node.HostedLogDirService;
import io.millrace.service.quota.QuotaExchange;
import io.millrace.service.schema.Schemas;
import io.millrace.service.transaction.TransactionOwners;
import io.millrace.share.ShareOffsets;
import io.millrace.share.ShareService;
import io.millrace.tables.DeletedTopics;
import io.millrace.tables.TableEnds;
import io.millrace.tables.TableShards;
import io.millrace.tiering.Tiering;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Optional;

/**
 * Creates the services of a broker from its components, and starts the background work that only they need. Used only
 * during broker startup.
 */
final class ServiceStart {
    /** A client may use this much unused quota in a burst. It matches the ten seconds over which Kafka averages. */
    private static final long QUOTA_WINDOW_MS = 10_000;

    private final NodeBasis node;
    private final BrokerConfig config;
    private final NodeMetadata metadata;
    private final ControllerVerticle cluster;
    private final NodePartitions partitions;
    private final PartitionDirectory directory;
    private final BlockingPool coldReads;
    private final Coordinators coordinators;
    private final Mirrors mirrors;
    private final AuditTrail trail;
    private final DeletedTopics deletedTables;
    private final Optional<Tiering> tiering;

    ServiceStart(
            NodeBasis node,
            NodeMetadata metadata,
            NodePartitions partitions,
            Coordinators coordinators,
            Mirrors mirrors,
            AuditTrail trail,
            DeletedTopics deletedTables)
            throws IOException {
        this.deletedTables = deletedTables;
        this.mirrors = mirrors;
        this.trail = trail;
        this.node = node;
        this.config = node.config();
        this.metadata = metadata;
        this.cluster = metadata.controller();
        this.partitions = partitions;
        this.directory = partitions.open().directory();
        this.coldReads = partitions.open().coldReads();
        this.coordinators = coordinators;
        this.tiering = Tiers.open(node, metadata, directory);
    }

    NodeServices start() {
        Controller decisions = metadata.decisions();
        EventBusPeerCalls peers = Peers.of(node.foundation(), node.nodeId());
        MetadataCommands commands = new ClusterWideMetadata(node.nodeId(), cluster, cluster, peers);
        ClusterWideMetadata.serve(peers, cluster).await();
        TopicService topics = new TopicService(commands, decisions);
        InternalTopicService internalTopics =
                new InternalTopicService(cluster, topics, config.cluster().nodesToExpect());
        TableShards tables = coordinators.tables().shards(internalTopics);
        FetchService fetches = fetches();
        Schemas schemas = coordinators.schemas().serve(peers, internalTopics, fetches);
        DiskWatch disks = disks(peers);
        Runnable endTableEnds = new TableEnds(
                        node.vertx(), cluster, directory, deletedTables, disks::isCramped, tables, peers, node.nodeId())
                .start();
        node.steps().done("the retention holds for tables", endTableEnds::run);
        DataApis.Services data = data(fetches, schemas.validation(), disks.reserve());
        ReplicaMoves moves = partitions.moves();
        ConfigService configs = new ConfigService(commands, decisions, cluster, config);
        LetterOffice office = LetterOffice.open(node, cluster, peers, topics, configs, data.produce());
        ShareService shares = coordinators
                .shares()
                .serve(
                        peers,
                        internalTopics,
                        data.fetch(),
                        data.offsets(),
                        office,
                        NodeServices.access(config, cluster));
        new TrailKeeping(node, trail).start(auditAppends(peers), internalTopics);
        GroupService groups = coordinators.groups().service(cluster);
        LogViews logViews = new LogViews(node.nodeId(), directory, cluster, coldReads, peers);
        ShareOffsets shareOffsets =
                new ShareOffsets(groups, cluster, coordinators.shares().states(), logViews);
        GroupWatch watch = watch(groups, logViews, office.alerts());
        Runnable endUpkeep = new TokenUpkeep(commands, cluster, node.nodeId(), node.clock())
                .start(node.vertx(), config.delegationTokens().expiryCheckIntervalMs());
        node.steps().done("delegation token expiration", endUpkeep::run);
        return new NodeServices(
                config,
                cluster,
                commands,
                decisions,
                topics,
                configs,
                new PartitionAdminService(commands, decisions),
                data,
                new HostedLogDirService(node.foundation().logs(), directory, cluster, moves, coldReads),
                new CoordinatorLookup(
                        cluster,
                        internalTopics,
                        config.groups().offsetsTopic(),
                        config.transactions().stateTopic(),
                        partitions.owners().separation()),
                groups,
                shares,
                shareOffsets,
                watch,
                mirrors.serve(
                        commands,
                        groups,
                        shareOffsets,
                        logViews,
                        coordinators.markers(),
                        () -> internalTopics.ensure(
                                InternalTopics.CONSUMER_OFFSETS, config.groups().offsetsTopic())),
                office,
                coordinators.transactions().service(),
                coordinators.producerIds(),
                new TransactionOwners(node.vertx(), cluster, node.nodeId()),
                schemas,
                new TableOffice(node, cluster, coldReads, tables),
                quotas(peers),
                new ClientFigures(node.clock()),
                disks,
                trail,
                tiering,
                partitions.doubt());
    }

    private QuotaMeters quotas(EventBusPeerCalls peers) {
        QuotaMeters meters = new QuotaMeters(() -> cluster.image().security().quotas(), QUOTA_WINDOW_MS, node.clock());
        QuotaExchange exchange = new QuotaExchange(
                node.nodeId(), () -> metadata.config().quotasOfCluster(), cluster, peers, meters, node.clock());
        Runnable end = exchange.start(node.vertx());
        node.steps().done("cluster-wide quota sharing", end::run);
        return meters;
    }

    private DiskWatch disks(EventBusPeerCalls peers) {
        DiskWatch disks = new DiskWatch(
                node.nodeId(),
                () -> metadata.config().diskMinFreeBytes(),
                node.foundation().logs(),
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
                new ReplicaSelector(cluster, config.readsFromRack()),
                coldReads,
                tiering.map(Tiering::reads));
    }

    private DataApis.Services data(FetchService fetches, RecordGuard schemas, DiskReserve reserve) {
        Vertx vertx = node.vertx();
        return new DataApis.Services(
                new HostedProduceService(
                        vertx,
                        node.clock(),
                        directory,
                        partitions.owners(),
                        cluster,
                        coordinators.transactions().verification(),
                        schemas,
                        reserve,
                        partitions.doubt()),
                new DoubtedFetches(fetches, partitions.doubt(), vertx),
                new HostedOffsetService(
                        vertx,
                        directory,
                        cluster,
                        coldReads,
                        tiering.map(Tiering::reads),
                        (hosted, offset) -> Tiering.deleteBefore(cluster, node.nodeId(), hosted, offset)),
                new HostedProducerStateService(vertx, directory, cluster),
                coordinators.markers());
    }

    private RoutedAppends auditAppends(EventBusPeerCalls peers) {
        InternalAppends own = new InternalAppends(
                node.vertx(), node.clock(), directory, partitions.owners(), cluster, InternalTopics.AUDIT);
        return RoutedAppends.ofAudit(own, cluster, peers, node.nodeId());
    }

    private GroupWatch watch(GroupService groups, LogViews logViews, RaisedAlerts raised) {
        GroupWatch watch = coordinators.groups().watch(groups, logViews, raised);
        node.steps().done("the group monitor", watch::stop);
        watch.start(config.groups().alerts().checkIntervalMs());
        return watch;
    }
}
