package io.millrace.server;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.metrics.Latency;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerResources.ClusterResources;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.kafka.net.replica.ReplicaSocketOptions;
import io.millrace.kafka.net.replica.RoutingReplicaTransport;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.runtime.CommittedIsrChanges;
import io.millrace.metadata.runtime.CommittedIsrWithdrawals;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.partition.ReplicaPorts;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.replication.ReplicaFetchServer;
import io.millrace.partition.replication.ReplicaFetchers;
import io.millrace.partition.replication.ReplicationThrottle;
import io.millrace.partition.replication.ReplicationThrottle.Side;
import io.millrace.server.member.LostMembers;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Wires partition replication between this broker and the others. Started and stopped by the broker. */
final class ReplicationWiring {
    private static final int CORES_PER_FETCHER_THREAD = 4;
    private static final int MAX_FETCHER_THREADS = 8;

    private final PartitionVerticles partitions;
    private final RoutingReplicaTransport transport;
    private final ReplicaFetchers fetchers;
    private final ReplicaFetchServer server;

    ReplicationWiring(
            BrokerContext broker,
            ControllerVerticle cluster,
            OpenPartitions open,
            ClusterResources part,
            Supplier<Optional<OperationError>> majority,
            Supplier<Optional<OperationError>> staleMetadataError,
            BooleanSupplier handingOver) {
        Vertx vertx = broker.vertx();
        BrokerConfig config = broker.config();
        Clock clock = broker.clock();
        BrokerRegistration self = part.registration();
        SocketWorkers workers = new SocketWorkers(vertx);
        Context context = workers.contextOn("millrace-replication");
        this.transport = new RoutingReplicaTransport(
                vertx,
                clock,
                config.nodeId(),
                config.replicationTransport(),
                ReplicaSocketOptions.of(config, part.host(), self.incarnation(), part.sockets()));
        this.fetchers = new ReplicaFetchers(
                config.nodeId(),
                self::brokerEpoch,
                vertx,
                fetcherContexts(workers, context),
                clock,
                transport,
                this::wakeOwners,
                new ReplicationThrottle(Side.FOLLOWER, config, cluster, clock));
        this.partitions = new PartitionVerticles(
                vertx,
                broker.scheduler(),
                config,
                clock,
                open.directory(),
                new ReplicaPorts(
                        new CommittedIsrChanges(cluster, config),
                        fetchers,
                        new CommittedIsrWithdrawals(cluster, config),
                        majority,
                        staleMetadataError,
                        nodeId -> cluster.newestImage().isDemoted(nodeId),
                        handingOver),
                workers::contextOn);
        this.server = new ReplicaFetchServer(
                vertx,
                context,
                clock,
                open.directory(),
                partitions,
                transport,
                open.coldReads(),
                new ReplicationThrottle(Side.LEADER, config, cluster, clock));
    }

    /** With few cores, the thread that serves followers also fetches, which saves context switches. */
    private static List<Context> fetcherContexts(SocketWorkers workers, Context serving) {
        int count =
                Math.min(MAX_FETCHER_THREADS, Runtime.getRuntime().availableProcessors() / CORES_PER_FETCHER_THREAD);
        return count == 0
                ? List.of(serving)
                : IntStream.rangeClosed(1, count)
                        .mapToObj(number -> workers.contextOn("millrace-replication-" + number))
                        .toList();
    }

    private void wakeOwners() {
        partitions.wakeOwners();
    }

    PartitionVerticles partitions() {
        return partitions;
    }

    Latency followerFetches() {
        return server.latency();
    }

    /** See {@link RoutingReplicaTransport#blockedPorts}. */
    Set<Integer> blockedPorts() {
        return transport.blockedPorts();
    }

    MetricsSource metrics() {
        return transport;
    }

    /** Starts serving followers and subscribes to the loss of brokers. */
    void start(Membership membership) {
        TimedWait.await("the replica server to start", server.start());
        new LostMembers(membership).onLost(broker -> {
            fetchers.onBrokerLost(broker);
            server.onBrokerLost(broker);
        });
    }

    void stop() {
        TimedWait.await("the replica fetchers to stop", fetchers.stop());
        TimedWait.await("the replica server to stop", server.stop());
    }
}
