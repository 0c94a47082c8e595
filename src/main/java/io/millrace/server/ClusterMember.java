package io.millrace.server;

import io.millrace.server.BrokerResources.ClusterPart;
import io.millrace.server.member.BrokerLifecycle;
import io.millrace.server.member.MajorityMonitor;
import io.millrace.server.member.MetadataStallWatchdog;
import io.millrace.server.member.ProcessPauseDetector;
import io.millrace.server.member.StaleAclGuard;

/**
 * The components that only a clustered broker has: replication, rejection of commits while partitioned from the
 * majority, and activation and controlled shutdown. Confined to the threads that start and stop the broker.
 */
final class ClusterMember {
    private final BrokerContext node;
    private final NodeMetadata metadata;
    private final ClusterPart part;
    private final MajorityMonitor majority;
    private final Replication replication;
    private final NodePartitions partitions;
    private final BrokerLifecycle lifecycle;

    ClusterMember(BrokerContext node, NodeMetadata metadata, OpenPartitions open, ClusterPart part) {
        this.node = node;
        this.metadata = metadata;
        this.part = part;
        ProcessPauseDetector processPauseDetector = new ProcessPauseDetector(node.clock());
        processPauseDetector.watch(node.vertx());
        this.majority = new MajorityMonitor(part.membership(), metadata.controller(), processPauseDetector);
        metadata.tell(majority);
        this.replication = new Replication(node, metadata.controller(), open, part, majority);
        StaleAclGuard rights = new StaleAclGuard(
                node.vertx(),
                node.clock(),
                part.membership(),
                metadata.controller(),
                majority,
                metadata.controller(),
                node.config().accessControlled());
        rights.watch();
        this.partitions = new NodePartitions(node, metadata, open, replication.partitions(), rights);
        MetadataStallWatchdog heldUp =
                new MetadataStallWatchdog(part.membership(), metadata.controller(), node.clock(), part.leave());
        replication.partitions().whileDiskHangs(heldUp::diskHangs);
        this.lifecycle = new BrokerLifecycle(part.registration());
    }

    /** Creates the broker's partitions with replication. */
    NodePartitions partitions() {
        return partitions;
    }

    /** Starts fetching from leaders and serving followers. */
    void startReplication() {
        replication.start(part.membership());
    }

    /** Subscribes to metadata images to track this broker's own state. */
    void follow() {
        metadata.tell(lifecycle);
    }

    /** Makes replication stop before everything started so far. */
    void endReplicationFirst() {
        node.steps().done("replication", replication::stop);
    }

    /** Blocks until this broker may lead partitions. */
    void enter() {
        lifecycle.enter(node.vertx(), metadata.controller());
        node.steps().done("partition leadership", () -> lifecycle.leave(metadata.controller(), majority));
    }
}
