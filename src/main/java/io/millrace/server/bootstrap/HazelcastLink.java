package io.millrace.server.bootstrap;

import io.millrace.cluster.hazelcast.ClusterSettings;
import io.millrace.cluster.hazelcast.HazelcastClusterStore;
import io.millrace.cluster.hazelcast.HazelcastNode;
import io.millrace.cluster.hazelcast.KnownPeersFile;
import io.millrace.cluster.tls.MemberSockets;
import io.millrace.common.Clock;
import io.millrace.common.ListenException;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.concurrent.WaitTimeoutException;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.StartupSteps;
import io.millrace.kafka.net.http.GuardedTransport;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.monitoring.prometheus.Telemetry;
import io.millrace.security.tls.SocketPurpose;
import io.millrace.server.address.ClusterAddress;
import io.millrace.server.port.InterBrokerTls;
import io.millrace.server.port.MemberTransport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a broker to its cluster through Hazelcast. Confined to the startup thread. */
public final class HazelcastLink {
    /**
     * The timeout for an event bus connection that does not open or carries no traffic. The OS retries with exponential
     * backoff, so without it brokers would stay silent after a network partition for as long again as it lasted.
     */
    private static final int CONNECT_MS = 2_000;

    private static final int PING_MS = 3_000;
    private static final int PONG_MS = 5_000;
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(20);
    private static final Logger log = LoggerFactory.getLogger(HazelcastLink.class);

    private HazelcastLink() {}

    /**
     * Joins the cluster and waits for its metadata, which requires a majority of the registered brokers.
     *
     * @param telemetry collects Vert.x metrics
     * @param beforeMetadata starts what must run during that wait
     * @param onWaiting receives a supplier of the reason for the wait
     * @param onLost called with the reason when only a restart can reconnect this broker, possibly during this call
     * @throws IOException with a user-facing message
     */
    public static ClusterLink open(
            BrokerConfig config,
            ClusterAddress own,
            Clock clock,
            RandomGenerator random,
            StartupSteps steps,
            Telemetry telemetry,
            ConnectionCapacity connections,
            Consumer<Vertx> beforeMetadata,
            Consumer<Supplier<String>> onWaiting,
            Consumer<String> onLost)
            throws IOException {
        DirectoryPlan directories = DirectoryPlan.prepare(config); // Fail before the other brokers see this one.
        Optional<InterBrokerTls> secured = InterBrokerTls.of(config, own, clock);
        FileMetadataLog metadataLog = FileMetadataLog.open(config.primaryLogDir());
        steps.done("the metadata log", metadataLog::close);
        directories.existingCluster().ifPresent(metadataLog::setClusterIdOfLogs);
        UUID incarnation = new UUID(random.nextLong(), random.nextLong());
        KnownPeersFile met = KnownPeersFile.load(config.primaryLogDir());
        HazelcastNode node = HazelcastNode.start(
                new ClusterSettings(
                        config.nodeId(),
                        incarnation,
                        config.cluster().name(),
                        own.host(),
                        own.port(),
                        config.cluster().nodes(),
                        config.cluster().hazelcast(),
                        secured.map(InterBrokerTls::memberTls),
                        Optional.of(met),
                        config.cluster().initialSize(),
                        config.cluster().failureDetection()),
                clock);
        steps.done("cluster membership", node::close);
        Membership membership = node.membership();
        // Fail before this broker takes part in a quorum whose brokers are too old.
        BrokerBootstrap.require(
                FeatureLevelDecisions.atClusterStart(metadataLog.tail().state(), membership.supportedLevels())
                        .reply());
        node.restartRequested().onSuccess(onLost::accept);
        VertxOptions options = EventLoops.options(config);
        EventBusOptions eventBus = options.getEventBusOptions()
                .setHost(own.host())
                .setPort(config.cluster().messagesPort());
        Optional<MemberSockets> sockets = secured.map(InterBrokerTls::sockets);
        eventBus.setTcpUserTimeout(SocketPurpose.BETWEEN_NODES.userTimeout())
                .setConnectTimeout(CONNECT_MS)
                .setClusterPingInterval(PING_MS)
                .setClusterPingReplyInterval(PONG_MS);
        sockets.ifPresent(known -> node.announceTls(eventBus, known::isSecured));
        GuardedTransport transport = sockets.<GuardedTransport>map(known -> new MemberTransport(known, connections))
                .orElseGet(() -> new GuardedTransport(connections));
        Vertx vertx = node.awaitJoined(EventLoops.bootstrap(options, telemetry, transport)
                .clusterManager(node.clusterManager())
                .init()
                .clusteredVertx()
                .recover(failure -> Future.failedFuture(
                        failure instanceof IOException
                                ? new ListenException(
                                        own.host() + ":" + eventBus.getPort() + " for inter-broker messages",
                                        "cluster.messages.port=",
                                        failure)
                                : failure)));
        steps.done("the event loops", () -> close(vertx, node));
        secured.ifPresent(known -> known.startReloading(vertx));
        node.keepReachable(vertx);
        beforeMetadata.accept(vertx);
        ClusterStore store =
                HazelcastClusterStore.open(vertx, node, metadataLog, config.nodeId(), clock, random, onWaiting);
        steps.done("the metadata store", store::close);
        node.persistKnownPeers(vertx, met, () -> store.state().image().brokers().keySet());
        return new ClusterLink(
                vertx,
                store,
                membership,
                node.sharedMap(),
                incarnation,
                sockets,
                why -> node.terminateAndRestart(vertx, why));
    }

    /** A broker that was dropped from its cluster cannot leave gracefully, but everything it runs must still stop. */
    private static void close(Vertx vertx, HazelcastNode node) {
        node.removeMembershipListeners();
        // Vert.x calls Hazelcast while it closes, and those calls wait for members that may be gone.
        Future<Void> closed = vertx.close();
        try {
            TimedWait.await("the event bus to leave the cluster", LEAVE_TIMEOUT, closed.otherwiseEmpty());
        } catch (WaitTimeoutException stuck) {
            log.warn(
                    "Leaving the cluster took more than {} s. Disconnecting from the other brokers",
                    LEAVE_TIMEOUT.toSeconds());
            node.terminate();
            TimedWait.await("the event loops to stop", closed.otherwiseEmpty());
            return;
        }
        TimedWait.await(
                "the event loops to stop", node.restartRequested().isComplete() ? closed.otherwiseEmpty() : closed);
    }
}
