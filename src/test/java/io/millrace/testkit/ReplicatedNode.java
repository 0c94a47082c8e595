package io.millrace.testkit;

import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.kafka.net.replica.ReplicaSocketOptions;
import io.millrace.kafka.net.replica.RoutingReplicaTransport;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.IsrChanges;
import io.millrace.metadata.runtime.IsrWithdrawals;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.ReplicaPorts;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.hosting.PartitionReconciler;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.replication.ReplicaFetchServer;
import io.millrace.partition.replication.ReplicaFetchers;
import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.partition.replication.ReplicationThrottle;
import io.millrace.partition.replication.ReplicationThrottle.Side;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.partition.service.HostedProduceService;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ScheduleValidator;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** One node of a {@link ReplicatedNodes}: logs, owners, replication and the produce service, without sockets. */
public final class ReplicatedNode {
    private static final int COLD_READ_THREADS = 2;

    public final int id;
    public final Vertx vertx;
    public final HostedProduceService produce;
    public final GatedDisk disk = new GatedDisk();
    /** What this node keeps free on its disk, once somebody starts {@link #disks}. */
    public final AtomicLong minFreeBytes = new AtomicLong();

    public final DiskSpaceMonitor disks;
    private final HostedPartitions directory = new HostedPartitions();
    private final PartitionVerticles verticles;
    private final LogManager logs;
    private final PartitionReconciler hosting;
    private final ReplicaFetchers fetching;
    private final ReplicaFetchServer server;
    private final BlockingPool coldReads;
    private volatile ClusterImage image;
    private volatile Optional<OperationError> separation = Optional.empty();
    private volatile boolean majorityStopped;

    ReplicatedNode(
            int id,
            long brokerEpoch,
            Vertx vertx,
            BrokerConfig defaults,
            Path dir,
            Set<Integer> cutOff,
            IsrChanges isrChanges,
            IsrWithdrawals isrWithdrawals,
            List<PartitionHold.Factory> holds,
            ClusterImage empty)
            throws IOException {
        this.id = id;
        this.vertx = vertx;
        this.image = empty;
        BrokerConfig config = defaults.with("node.id", Integer.toString(id)).with("log.dirs", dir.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SteadyClock.INSTANCE, disk);
        SocketWorkers workers = new SocketWorkers(vertx);
        Context context = workers.contextOn("millrace-replication");
        ReplicaTransport transport = new CuttableTransport(
                vertx,
                id,
                new RoutingReplicaTransport(
                        vertx,
                        SteadyClock.INSTANCE,
                        id,
                        config.replicationTransport(),
                        ReplicaSocketOptions.of(config, "127.0.0.1", new UUID(id, brokerEpoch), Optional.empty())),
                cutOff);
        ClusterView view = () -> image;
        fetching = new ReplicaFetchers(
                id,
                () -> brokerEpoch,
                vertx,
                List.of(context),
                SteadyClock.INSTANCE,
                transport,
                this::wakeOwners,
                new ReplicationThrottle(Side.FOLLOWER, config, view, SteadyClock.INSTANCE));
        verticles = new PartitionVerticles(
                vertx,
                Schedulers.on(vertx),
                config,
                SteadyClock.INSTANCE,
                directory,
                new ReplicaPorts(
                        isrChanges,
                        fetching,
                        isrWithdrawals,
                        () -> separation,
                        () -> majorityStopped ? Optional.empty() : separation,
                        nodeId -> false,
                        () -> false),
                workers::contextOn);
        HostedNode.await(verticles.start());
        coldReads = new BlockingPool(vertx, "test-cold-reads-" + id, COLD_READ_THREADS);
        server = new ReplicaFetchServer(
                vertx,
                context,
                SteadyClock.INSTANCE,
                directory,
                verticles,
                transport,
                coldReads,
                new ReplicationThrottle(Side.LEADER, config, view, SteadyClock.INSTANCE));
        HostedNode.await(server.start());
        hosting = new PartitionReconciler(
                vertx,
                id,
                logs,
                directory,
                verticles,
                (seen, topic) -> TopicConfig.of(config, topic.overrides()),
                holds);
        disks = new DiskSpaceMonitor(
                id,
                () -> OptionalLong.of(minFreeBytes.get()),
                logs,
                directory,
                view,
                coldReads,
                new EventBusPeerCalls(vertx, id),
                SteadyClock.INSTANCE);
        produce = new HostedProduceService(
                vertx,
                SteadyClock.INSTANCE,
                directory,
                verticles,
                () -> image,
                new FakeVerification(),
                ProduceValidator.NONE,
                ScheduleValidator.UNAVAILABLE,
                disks.lowSpaceState(),
                Optional::empty);
    }

    public void wakeOwners() {
        verticles.wakeOwners();
    }

    Future<Void> take(ClusterImage next) {
        ClusterImage previous = image;
        image = next;
        return hosting.onImage(MetadataDelta.between(previous, next));
    }

    /** From now on this node knows that it is cut off from the others, or, with an empty value, that it is not. */
    public void separated(Optional<OperationError> why) {
        separation = why;
    }

    /** Makes this broker find that it has no quorum because the other brokers are stopped. */
    public void becomeLastRunningBroker() {
        majorityStopped = true;
        separated(Optional.of(new OperationError(OperationError.Reason.SEPARATED, "the other brokers are stopped")));
    }

    void memberLost(int nodeId) {
        fetching.onBrokerLost(nodeId);
        server.onBrokerLost(nodeId);
    }

    /** What this node believes of the cluster. */
    public ClusterView cluster() {
        return () -> image;
    }

    public HostedPartitions directory() {
        return directory;
    }

    public HostedPartition partition(TopicId topicId, int partition) {
        return directory.find(topicId, partition).orElseThrow();
    }

    void stop() throws IOException {
        HostedNode.await(fetching.stop());
        HostedNode.await(server.stop());
        HostedNode.await(hosting.stop());
        HostedNode.await(verticles.stop());
        HostedNode.await(coldReads.drain());
        logs.close();
    }
}
