package io.millrace.node;

import io.millrace.cluster.ClusterView;
import io.millrace.cluster.InternalTopics;
import io.millrace.cluster.runtime.ImageListener;
import io.millrace.common.Clock;
import io.millrace.common.memory.HeapUse;
import io.millrace.config.BrokerConfig;
import io.millrace.config.ShareCoordinatorConfig;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.coordinator.share.ShareCoordinator;
import io.millrace.coordinator.share.ShareEvent;
import io.millrace.coordinator.share.ShareEventCodec;
import io.millrace.peer.PeerCalls;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.service.data.FetchService;
import io.millrace.service.data.OffsetService;
import io.millrace.service.metadata.InternalTopicService;
import io.millrace.share.RoutedShareStates;
import io.millrace.share.ShareEffects;
import io.millrace.share.ShareService;
import io.millrace.share.ShareServices;
import io.millrace.share.ShareSettings;
import io.millrace.share.ShareStateStore;
import io.millrace.share.ShareStateTrimmer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Wires share group state and serving on a broker. Used only during broker startup, except for {@link #states}. */
final class ShareCoordination {
    /** Few enough to load within a second when a broker takes over a state partition. */
    private static final long MAX_STATE_RECORDS = 100_000;

    private final Vertx vertx;
    private final Clock clock;
    private final BrokerConfig broker;
    private final ShareCoordinatorConfig config;
    private final ClusterView cluster;
    private final ShareSettings settings;
    private final CoordinatorHeap heap;
    private final CoordinatorHosting<ShareEvent> hosting;

    /** Set before the first client request is accepted. */
    private volatile @Nullable ShareStateStore states;

    ShareCoordination(BrokerContext node, ShardHosts hosts, ClusterView cluster) {
        this.vertx = node.vertx();
        this.clock = node.clock();
        this.broker = node.config();
        this.config = broker.shares();
        this.cluster = cluster;
        this.settings = new ShareSettings(broker);
        this.heap = new CoordinatorHeap(
                node.heap().account(HeapUse.SHARES), ShareCoordinator.RESERVED_PERCENT, node.clock());
        int updates = config.updatesPerSnapshot();
        CoordinatorKind<ShareEvent> kind = new CoordinatorKind<>(
                InternalTopics.SHARE_GROUP_STATE,
                () -> new ShareCoordinator(updates, heap),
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

    /** Handles the group coordinator's share group effects and delegates the rest to {@code others}. */
    Effects effects(Effects others) {
        return new ShareEffects(this::states, others);
    }

    ShareStateStore states() {
        return Objects.requireNonNull(states, "the share coordinator has not started yet");
    }

    /** Starts serving share consumers. */
    ShareService serve(
            PeerCalls peers,
            InternalTopicService topics,
            FetchService fetches,
            OffsetService offsets,
            DeadLetterServices office,
            AclAuthorizer access) {
        RoutedShareStates routed = new RoutedShareStates(vertx, clock, peers, topics, config.stateTopic());
        states = routed;
        RoutedShareStates.serve(peers, cluster, hosting.directory()).await();
        ShareServices services = new ShareServices(
                vertx,
                clock,
                broker.nodeId(),
                cluster,
                access,
                fetches,
                offsets,
                routed,
                settings,
                office.letters(),
                office.alerts(),
                office.acknowledgements(),
                heap);
        new ShareStateTrimmer(hosting.directory(), offsets, MAX_STATE_RECORDS).start(vertx);
        return ShareService.start(services, broker.networkInstances(), config.maxSessions())
                .await();
    }
}
