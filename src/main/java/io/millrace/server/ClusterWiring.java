package io.millrace.server;

import io.millrace.cluster.health.DiskProbe;
import io.millrace.cluster.health.FsyncTimer;
import io.millrace.cluster.metadata.QuorumReads;
import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.file.FileWrites;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerResources.ClusterResources;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.leadership.LeaderEpochConfirmation;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.server.bootstrap.StrayLogs;
import io.millrace.server.member.BrokerLifecycle;
import io.millrace.server.member.DemotionListener;
import io.millrace.server.member.HealthMonitor;
import io.millrace.server.member.LinkStatus;
import io.millrace.server.member.LogEndReporter;
import io.millrace.server.member.MajorityMonitor;
import io.millrace.server.member.MetadataStallWatchdog;
import io.millrace.server.member.PendingAppendDrain;
import io.millrace.server.member.ProcessPauseDetector;
import io.millrace.server.member.StaleAclGuard;
import io.millrace.server.member.StaleLeaderGuard;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The components that only a clustered broker has: replication, rejection of commits while partitioned from the
 * majority, and activation and controlled shutdown. Confined to the threads that start and stop the broker.
 */
final class ClusterWiring {
    private static final long QUORUM_READ_TIMEOUT_MS = 3_000;

    private final BrokerContext broker;
    private final MetadataWiring metadata;
    private final ClusterResources clusterResources;
    private final MajorityMonitor majority;
    private final StaleLeaderGuard staleLeader;
    private final StaleAclGuard rights;
    private final ReplicationWiring replication;
    private final PartitionWiring partitions;
    private final BrokerLifecycle lifecycle;
    private final LinkStatus links;

    ClusterWiring(
            BrokerContext broker, MetadataWiring metadata, OpenPartitions open, ClusterResources clusterResources) {
        this.broker = broker;
        this.metadata = metadata;
        this.clusterResources = clusterResources;
        ProcessPauseDetector processPauseDetector = new ProcessPauseDetector(
                broker.clock(), broker.config().cluster().failureDetection().failureTimeoutMs());
        processPauseDetector.start(broker.vertx());
        this.majority = new MajorityMonitor(clusterResources.membership(), metadata.controller(), processPauseDetector);
        this.staleLeader = new StaleLeaderGuard(broker.nodeId(), metadata.controller(), processPauseDetector);
        metadata.subscribe(majority);
        metadata.subscribe(StrayLogs.inFirstImage(
                broker.vertx(), broker.nodeId(), broker.resources().logs()));
        this.rights = new StaleAclGuard(
                broker.vertx(),
                broker.clock(),
                clusterResources.membership(),
                metadata.controller(),
                majority,
                metadata.controller(),
                broker.config().aclsEnabled(),
                broker.config().cluster().failureDetection().demotionTimeoutMs());
        this.replication = new ReplicationWiring(
                broker,
                metadata.controller(),
                open,
                clusterResources,
                orStaleLeader(majority),
                orStaleLeader(rights::staleMetadataError),
                staleLeader::isHandingOver);
        this.partitions = new PartitionWiring(
                broker,
                metadata,
                open,
                replication.partitions(),
                orStaleLeader(rights),
                orStaleLeader(rights::minorityError));
        MetadataStallWatchdog heldUp = new MetadataStallWatchdog(
                clusterResources.membership(), metadata.controller(), broker.clock(), clusterResources.leave());
        replication.partitions().onDiskStall(heldUp::onDiskStall);
        this.links = new LinkStatus(
                broker.config(), metadata.controller(), clusterResources.membership(), replication::blockedPorts);
        this.lifecycle = new BrokerLifecycle(broker.config(), clusterResources.registration());
    }

    private Supplier<Optional<OperationError>> orStaleLeader(Supplier<Optional<OperationError>> error) {
        return () -> error.get().or(staleLeader);
    }

    /** See {@link StaleLeaderGuard#get}. */
    Optional<OperationError> staleLeaderError() {
        return staleLeader.get();
    }

    LinkStatus links() {
        return links;
    }

    /** Creates the broker's partitions with replication. */
    PartitionWiring partitions() {
        return partitions;
    }

    void addMetricsTo(MetricsWiring metrics) {
        metrics.add(replication.metrics());
        metrics.setFollowerFetches(replication.followerFetches());
    }

    /** Starts answering the quorum reads of other brokers, and returns the check that uses this broker's own. */
    LeadershipCheck startLeadershipCheck(PeerCalls peers) {
        ClusterStore store = broker.resources().store();
        QuorumReads reads = new QuorumReads(
                broker.vertx(),
                broker.nodeId(),
                store::logEndVersion,
                metadata.controller(),
                metadata.controller(),
                peers,
                QUORUM_READ_TIMEOUT_MS);
        store.onChange(committed -> reads.onCommit());
        TimedWait.await("quorum reads to start", reads.serve());
        return new LeaderEpochConfirmation(broker.vertx(), reads::currentImage);
    }

    /** Starts fetching from leaders and serving followers. */
    void startReplication() {
        replication.start(clusterResources.membership());
    }

    /** Subscribes to metadata images to track this broker's own state. */
    void subscribe(EventBusPeerCalls peers) {
        metadata.subscribe(new DemotionListener(peers::memberDemoted));
        metadata.subscribe(new LogEndReporter(
                broker.vertx(),
                broker.config(),
                clusterResources.registration(),
                broker.resources().logs(),
                metadata.controller()));
        metadata.subscribe(lifecycle);
    }

    /** Starts tracking whether the metadata may be stale. Call once it accepts commands. */
    void watchMetadata() {
        rights.start();
    }

    /** Makes replication stop before everything started so far. */
    void stopReplicationFirst() {
        broker.steps().done("replication", replication::stop);
    }

    /** Starts the health checks, which the other brokers expect an active broker to answer. */
    void startHealthMonitor(PeerCalls peers, Runnable disconnectClients) {
        staleLeader.disconnectClientsWith(disconnectClients);
        HealthMonitor.Storage storage = new HealthMonitor.Storage(
                partitions.openPartitions().directory(),
                replication.partitions()::longestDelayMs,
                broker.config().logDirs().stream().map(this::probeOf).toList());
        HealthMonitor monitor = new HealthMonitor(
                broker.config(), broker.clock(), links, metadata.controller(), peers, storage, staleLeader);
        Context thread = new SocketWorkers(broker.vertx()).contextOn("millrace-health");
        broker.steps().done("the health monitor", monitor::stop);
        TimedWait.await(
                "the health monitor to start",
                Future.<Void>future(started -> thread.runOnContext(
                        ignored -> monitor.start(broker.vertx()).onComplete(started))));
    }

    private DiskProbe probeOf(Path directory) {
        FsyncTimer timer = new FsyncTimer(directory, broker.clock());
        broker.steps().done("a disk probe", timer::close);
        return new DiskProbe(
                directory.toAbsolutePath().normalize().toString(),
                timer::timeFsync,
                () -> FileWrites.inFlight(directory),
                broker.config().cluster().failureDetection().slowFsyncMs());
    }

    /** Blocks until this broker may lead partitions. */
    void awaitActive() {
        lifecycle.awaitActive(broker.vertx(), metadata.controller());
        broker.steps().doneAsync("partition leadership", () -> {
            List<HostedPartition> led = partitions.openPartitions().directory().all().stream()
                    .filter(partition -> partition.snapshot().clientError().isEmpty())
                    .toList();
            lifecycle.controlledShutdown(metadata.controller(), majority);
            return PendingAppendDrain.of(broker.vertx(), led);
        });
    }
}
