package io.millrace.feature.queues;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.coordinator.InternalTopicCodec;
import io.millrace.coordinator.group.common.ShareTimings;
import io.millrace.coordinator.group.service.ShareProgress;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.coordinator.group.service.ShareStateLifecycle;
import io.millrace.feature.AcquisitionLocks;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.CoordinatorLifecycle;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.MirrorAdmission;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.queues.coordinator.ShareEventCodec;
import io.millrace.feature.queues.dlq.MirroredDlqAdmission;
import io.millrace.feature.queues.http.admin.QueueAdminResource;
import io.millrace.feature.queues.http.admin.QueueGroups;
import io.millrace.feature.queues.http.admin.QueueReports;
import io.millrace.feature.queues.http.dlq.DeadLetterRoutes;
import io.millrace.feature.queues.http.dlq.UnresolvedDeadLetters;
import io.millrace.feature.queues.http.queue.QueueCountsResource;
import io.millrace.feature.queues.http.queue.QueueResource;
import io.millrace.feature.queues.http.share.ReadOnlyShareService;
import io.millrace.feature.queues.http.share.ShareConsumerType;
import io.millrace.feature.queues.http.share.ShareGroupResource;
import io.millrace.feature.queues.kafka.ShareApis;
import io.millrace.feature.queues.partition.DeliveryLimitAlerts;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.feature.queues.partition.ShareService;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.service.GroupCreation;
import io.millrace.feature.queues.service.GroupDefaults;
import io.millrace.feature.queues.service.QueueService;
import io.millrace.feature.queues.service.ShareConsumer;
import io.millrace.feature.queues.state.MirroredShareGroup;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.feature.queues.state.ShareStateLifecycleHandler;
import io.millrace.http.PollDeadline;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.consumers.HttpConsumerType;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.kafka.api.ApiTable;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Wires share consumers and dead-letter queues on a broker. Confined to the startup thread. */
final class QueuesWiring implements BrokerFeature {
    private static final long ALERT_CHECK_MS = 5_000;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final ShareCoordination coordination;
    private final UnresolvedDeadLetters unresolved = new UnresolvedDeadLetters();
    private @Nullable Started started;

    private record Started(
            BrokerServices core, ShareService shares, ShareOffsets offsets, DeadLetterServices deadLetters) {}

    QueuesWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
        this.coordination = new ShareCoordination(broker, context.shardHosts(), context.controller());
        context.extensions().provide(ShareTimings.class, coordination.settings());
        context.extensions().provide(ShareProgress.class, new StoredShareProgress(coordination, broker.clock()));
        context.extensions().provide(ShareStateLifecycle.class, new ShareStateLifecycleHandler(coordination::states));
        context.extensions()
                .provide(
                        InternalTopicCodec.class,
                        new InternalTopicCodec(InternalTopics.SHARE_GROUP_STATE, new ShareEventCodec()));
    }

    @Override
    public List<CoordinatorLifecycle> coordinators() {
        return List.of(new CoordinatorLifecycle(
                "the share coordinator", coordination.listeners(), coordination::start, coordination::stop, true));
    }

    @Override
    public void start(BrokerServices services) {
        DeadLetterServices deadLetters = DeadLetterServices.open(services, broker.vertx(), broker.clock());
        broker.vertx().setPeriodic(ALERT_CHECK_MS, due -> {
            deadLetters.deliveryLimits().clearOld();
            deadLetters.deliveryLimits().clearDeleted(services.cluster().image(), coordination.states());
        });
        ShareService shares = coordination.serve(services, context.partitions(), deadLetters);
        ShareOffsets offsets = new ShareOffsets(
                creatingGroups(services), services.cluster(), coordination.states(), services.logViews());
        // A mirror also copies which DLQ records are resolved.
        context.extensions()
                .provide(
                        ShareStartOffsets.class,
                        new ShareOffsets(
                                services.groups().internal(),
                                services.cluster(),
                                coordination.states(),
                                services.logViews()));
        context.extensions()
                .provide(
                        ShareStateCopy.Factory.class,
                        group -> new MirroredShareGroup(
                                group, services.groups().internal(), services.cluster(), coordination.states()));
        context.extensions()
                .provide(
                        MirrorAdmission.class,
                        new MirroredDlqAdmission(
                                services.cluster(), deadLetters.topics().sources()));
        context.extensions().provide(AcquisitionLocks.class, shares::expireLocks);
        started = new Started(services, shares, offsets, deadLetters);
    }

    @Override
    public void addApis(ApiTable.Builder apis) {
        BrokerServices core = started().core();
        ShareApis.addTo(
                apis,
                creatingGroups(core),
                started().shares(),
                started().offsets(),
                core.cluster(),
                core.config().fetchMaxBytes());
    }

    @Override
    public List<MetricsSource> metrics() {
        DeadLetterServices deadLetters = started().deadLetters();
        return List.of(deadLetters.metrics(), deadLetters.deliveryLimits(), deadLetters.acknowledgements(), unresolved);
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(unresolved);
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        ShareService shares = started().shares();
        ClusterView cluster = http.services().cluster();
        PayloadCodec codec = context.extensions().find(PayloadCodec.class).orElse(PayloadCodec.plain());
        RoutedShares routed = new RoutedShares(
                http.readOnlyError().isPresent() ? new ReadOnlyShareService(shares) : shares,
                cluster,
                http.peers(),
                broker.nodeId(),
                started().deadLetters().largeRecords());
        context.extensions()
                .provide(
                        HttpConsumerType.class,
                        new ShareConsumerType(
                                new ShareConsumer.Dependencies(
                                        creatingGroups(http.mutatingServices()),
                                        cluster,
                                        routed,
                                        coordination.states(),
                                        shares::configOf,
                                        timeoutMs -> new PollDeadline(broker.vertx(), broker.clock(), timeoutMs)),
                                codec,
                                http.memory()));
        new QueueResource(broker.vertx(), broker.clock(), http, routed, codec, shares::configOf).addTo(routes);
        LeaderCounts leaders = new LeaderCounts(http.services().peers(), cluster);
        QueueCountsResource counts = new QueueCountsResource(
                broker.clock(), cluster, leaders, http.services().logViews());
        counts.addTo(routes);
        QueueGroups groups = new QueueGroups(broker.vertx(), broker.clock(), http);
        QueueService queues = new QueueService(
                broker.vertx(),
                broker.clock(),
                http.services(),
                http.mutatingServices(),
                groups,
                started().offsets(),
                routed);
        context.extensions().provide(QueueRegistry.class, queues);
        new QueueAdminResource(queues, new QueueReports(http.services(), groups, counts)).addTo(routes);
        new ShareGroupResource(
                        shares,
                        started().offsets(),
                        cluster,
                        http.services().coordinators(),
                        http.forwarded(),
                        http.brokers(),
                        http.readOnlyError(),
                        http.services().staleAclError())
                .addTo(routes);
        DeadLetterRoutes dlqs = new DeadLetterRoutes(
                new DeadLetterRoutes.Dependencies(
                        broker.vertx(),
                        broker.clock(),
                        http.scanWorkers(),
                        http.memory(),
                        cluster,
                        started().deadLetters().topics(),
                        started().deadLetters().writer(),
                        http.mutatingServices().groups(),
                        coordination.states(),
                        http.services().coordinators(),
                        http.reads(),
                        http.offsets(),
                        routed,
                        leaders,
                        codec,
                        http.producer(),
                        http.validation(),
                        http.forwarded(),
                        http.brokers()),
                unresolved);
        dlqs.addTo(routes);
        DeliveryLimitAlerts deliveryLimits = started().deadLetters().deliveryLimits();
        broker.vertx().setPeriodic(ALERT_CHECK_MS, _ -> deliveryLimits.clearResolved(dlqs::isResolved));
        TimedWait.await("the queue request handlers to start", routed.serve());
    }

    private static GroupCreation creatingGroups(BrokerServices services) {
        return new GroupCreation(services, GroupDefaults.SHARE_GROUP);
    }

    private Started started() {
        return Objects.requireNonNull(started, "queues have not started yet");
    }
}
