package io.millrace.feature.queues;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ShareCoordinatorConfig;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.group.monitor.BlockingRecord;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.ShardHosts;
import io.millrace.feature.queues.coordinator.DelayPages;
import io.millrace.feature.queues.coordinator.ShareCoordinator;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.feature.queues.coordinator.ShareEventCodec;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.partition.BlockingRecords;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.feature.queues.partition.ShareService;
import io.millrace.feature.queues.partition.ShareServices;
import io.millrace.feature.queues.partition.ShareSettings;
import io.millrace.feature.queues.state.RoutedShareStates;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.feature.queues.state.ShareStateTrimmer;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.service.OffsetService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Wires share group state and serving on a broker. Used only during broker startup, except for {@link #states}. */
final class ShareCoordination {
    /** Few enough to load within a second when a broker takes over a state partition. */
    private static final long MAX_STATE_RECORDS = 100_000;

    private static final String DELAYS_FILE = "millrace.delays";

    private final Vertx vertx;
    private final Clock clock;
    private final BrokerConfig broker;
    private final ShareCoordinatorConfig config;
    private final ClusterView cluster;
    private final ShareSettings settings;
    private final CoordinatorHeap heap;
    private final DelayPages delayPages;
    private final CoordinatorHosting<ShareEvent> hosting;

    /** Set before the first client request is accepted. */
    private volatile @Nullable ShareStateStore states;

    private volatile @Nullable BlockingRecords blockingRecords;

    private volatile @Nullable LeaderCounts leaderCounts;

    ShareCoordination(BrokerContext node, ShardHosts hosts, ClusterView cluster) {
        this.vertx = node.vertx();
        this.clock = node.clock();
        this.broker = node.config();
        this.config = broker.shares();
        this.cluster = cluster;
        this.settings = new ShareSettings(broker);
        this.heap = new CoordinatorHeap(
                node.heap().account(HeapUse.SHARES), ShareCoordinator.RESERVED_PERCENT, node.clock());
        this.delayPages = new DelayPages(broker.primaryLogDir().resolve(DELAYS_FILE));
        node.steps().releaseLast("the index of delayed records", delayPages::close);
        int updates = config.updatesPerSnapshot();
        CoordinatorKind<ShareEvent> kind = new CoordinatorKind<>(
                InternalTopics.SHARE_GROUP_STATE,
                () -> new ShareCoordinator(updates, heap, delayPages),
                new ShareEventCodec(),
                Effects.NONE,
                config.writeTimeoutMs(),
                config.loadBufferBytes());
        this.hosting = hosts.of(kind);
        hosting.reserveForFailover(heap);
    }

    /** Returns the image listeners, to be registered in this order after partition hosting. */
    List<ImageListener> listeners() {
        return List.of(settings, hosting);
    }

    Future<Void> start() {
        return hosting.start(config.coordinatorInstances());
    }

    Future<Void> stop() {
        return hosting.stop();
    }

    ShareSettings settings() {
        return settings;
    }

    boolean isServing() {
        return states != null;
    }

    ShareStateStore states() {
        return Objects.requireNonNull(states, "the share coordinator has not started yet");
    }

    Future<Optional<BlockingRecord>> blockingRecord(ShareKey key) {
        BlockingRecords records = blockingRecords;
        return records != null && settings.of(key.groupId()).orderedByKey()
                ? records.find(key)
                : Future.succeededFuture(Optional.empty());
    }

    Future<Optional<String>> bound(ShareKey key) {
        LeaderCounts counts = leaderCounts;
        return counts == null ? Future.succeededFuture(Optional.empty()) : counts.bound(key);
    }

    /** Starts serving share consumers. */
    ShareService serve(BrokerServices core, HostedPartitions hosted, DeadLetterServices deadLetters) {
        PeerCalls peers = core.peers();
        OffsetService offsets = core.data().offsets();
        RoutedShareStates routed = new RoutedShareStates(vertx, clock, peers, core.internalTopics());
        states = routed;
        TimedWait.await(
                "the share state request handlers to start",
                RoutedShareStates.serve(peers, cluster, hosting.directory()));
        ShareServices services = new ShareServices(
                vertx,
                clock,
                broker.nodeId(),
                cluster,
                core.access(),
                hosted,
                core.data().fetch(),
                offsets,
                routed,
                settings,
                deadLetters.writer(),
                deadLetters.largeRecords(),
                core.groupAlerts(),
                deadLetters.deliveryLimits(),
                deadLetters.acknowledgements(),
                heap,
                delayPages,
                vertx.createSharedWorkerExecutor("millrace-share-keys", broker.networkInstances()));
        new ShareStateTrimmer(hosting.directory(), offsets, clock, MAX_STATE_RECORDS).start(vertx);
        BlockingRecords records = new BlockingRecords(peers, cluster);
        LeaderCounts counts = new LeaderCounts(peers, cluster);
        ShareService shares = TimedWait.await(
                "the share group request handlers to start",
                ShareService.start(services, broker.networkInstances(), config.maxSessions())
                        .compose(started -> Future.all(records.serve(started), counts.serve(started))
                                .map(started)));
        blockingRecords = records;
        leaderCounts = counts;
        new DeadLetterResumer(vertx, hosting.directory(), counts).start();
        return shares;
    }
}
