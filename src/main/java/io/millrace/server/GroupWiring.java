package io.millrace.server;

import io.millrace.common.Clock;
import io.millrace.common.Extensions;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.group.GroupCoordinator;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.MigrationPolicy;
import io.millrace.coordinator.group.common.ShareTimings;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.GroupEventCodec;
import io.millrace.coordinator.group.monitor.AlertRules;
import io.millrace.coordinator.group.service.DeletedTopicOffsets;
import io.millrace.coordinator.group.service.GroupMonitor;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.HostedGroupService;
import io.millrace.coordinator.group.service.ImageGroupTimings;
import io.millrace.coordinator.group.service.ImageStreamsSettings;
import io.millrace.coordinator.group.service.ImageTopicCatalog;
import io.millrace.coordinator.group.service.LagReader;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.coordinator.group.service.RetainedOffsets;
import io.millrace.coordinator.group.service.ShareStateEffects;
import io.millrace.coordinator.group.service.ShareStateLifecycle;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.transaction.service.GroupTransactionMarkers;
import io.millrace.coordinator.transaction.service.OffsetTransactionEffects;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.ShardHosts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.config.RestoreHold;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.service.ReaderPositions;
import io.millrace.partition.transaction.TransactionMarkers;
import io.millrace.partition.transaction.TransactionVerification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Wires the group coordinator of a broker. Used only during broker startup. */
final class GroupWiring {
    private final Vertx vertx;
    private final Clock clock;
    private final GroupConfig config;
    private final HeapBudget heap;
    private final ImageTopicCatalog topics = new ImageTopicCatalog();
    private final ImageGroupTimings timings;
    private final ImageStreamsSettings streams;
    private final CoordinatorHosting<GroupEvent> hosting;

    GroupWiring(BrokerContext broker, ShardHosts hosts, TransactionVerification transactions, Extensions extensions) {
        BrokerConfig config = broker.config();
        this.vertx = broker.vertx();
        this.clock = broker.clock();
        this.heap = broker.heap();
        this.config = config.groups();
        this.timings = new ImageGroupTimings(config);
        this.streams = new ImageStreamsSettings(config);
        Supplier<ClusterImage> image = () -> broker.resources().store().state().image();
        RetainedOffsets retained = new RetainedOffsets(config, image, heap.account(HeapUse.GROUPS));
        GroupSettings settings = settings(
                this.config,
                config.shares().maxSize(),
                config.streamsGroupMaxSize(),
                (group, topic, isRequested, expiresMs, nowMs) ->
                        RestoreHold.of(image.get()).keepsOffset(expiresMs, nowMs)
                                || retained.keeps(group, topic, isRequested, expiresMs, nowMs));
        ShareTimings shareTimings = extensions.find(ShareTimings.class).orElseGet(() -> defaultShareTimings(config));
        ShareStateLifecycle shareStates =
                extensions.find(ShareStateLifecycle.class).orElse(ShareStateLifecycle.UNSUPPORTED);
        CoordinatorHeap ofShards =
                new CoordinatorHeap(heap.account(HeapUse.GROUPS), GroupCoordinator.RESERVED_PERCENT, broker.clock());
        CoordinatorKind<GroupEvent> kind = new CoordinatorKind<>(
                InternalTopics.CONSUMER_OFFSETS,
                () -> new GroupCoordinator(settings, timings, shareTimings, streams, topics, broker.random(), ofShards),
                new GroupEventCodec(),
                new ShareStateEffects(shareStates, new OffsetTransactionEffects(transactions)),
                this.config.commitTimeoutMs(),
                this.config.loadBufferBytes());
        this.hosting = hosts.of(kind);
        hosting.reserveForFailover(ofShards);
    }

    /** A broker that does not serve share consumers still expires the members that it loads. */
    private static ShareTimings defaultShareTimings(BrokerConfig config) {
        ShareConfig share = GroupOverrides.of(config, Map.of()).share();
        return ShareTimings.fixed(share.sessionTimeoutMs(), share.heartbeatIntervalMs(), share.assignmentIntervalMs());
    }

    private static GroupSettings settings(
            GroupConfig config, int maxShareSize, int maxStreamsSize, GroupSettings.Hold heldOffsets) {
        return new GroupSettings(
                new GroupSettings.Classic(
                        config.minSessionTimeoutMs(),
                        config.maxSessionTimeoutMs(),
                        config.initialRebalanceDelayMs(),
                        config.maxSize()),
                new GroupSettings.Consumer(
                        config.consumerProtocol().maxSize(),
                        MigrationPolicy.of(config.consumerProtocol().migrationPolicy())),
                new GroupSettings.Offsets(
                        config.offsetMetadataMaxBytes(),
                        config.offsetsRetentionMs(),
                        config.offsetsRetentionCheckIntervalMs(),
                        heldOffsets),
                new GroupSettings.Share(maxShareSize),
                new GroupSettings.Streams(maxStreamsSize));
    }

    /** Returns the image listeners, to be registered in this order after partition hosting. */
    List<ImageListener> listeners() {
        return List.of(topics, timings, streams, hosting, new DeletedTopicOffsets(hosting.directory()));
    }

    Future<Void> start() {
        return hosting.start(config.coordinatorInstances());
    }

    Future<Void> stop() {
        return hosting.stop();
    }

    /** Creates the group monitor without starting it. */
    GroupMonitor createMonitor(GroupService service, LagReader lags, ReaderPositions positions, RaisedAlerts raised) {
        GroupConfig.Alerts alerts = config.alerts();
        AlertRules rules = new AlertRules(
                alerts.lagRecords(),
                alerts.ownerlessMs(),
                alerts.retentionMs(),
                alerts.rebalancesPerHour(),
                alerts.clearMs(),
                alerts.stalledMs());
        return new GroupMonitor(
                vertx, clock, service, hosting.directory(), lags, positions, rules, raised, heap.maxHeapBytes());
    }

    /**
     * Wraps {@code logs} so that markers which complete transactional offset commits go through the group coordinator.
     */
    TransactionMarkers markers(TransactionMarkers logs) {
        return new GroupTransactionMarkers(logs, hosting.directory());
    }

    CoordinatorDirectory<GroupEvent> shards() {
        return hosting.directory();
    }

    GroupService service(ClusterView cluster, ReaderPositions positions) {
        return new HostedGroupService(hosting.directory(), cluster, positions);
    }
}
