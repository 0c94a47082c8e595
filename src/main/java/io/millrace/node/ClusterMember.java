package io.millrace.node;

import io.millrace.node.Foundation.ClusterPart;
import io.millrace.node.member.BrokerLifecycle;
import io.millrace.node.member.HeldUpWatch;
import io.millrace.node.member.MajorityWatch;
import io.millrace.node.member.RightsInDoubt;
import io.millrace.node.member.Standstill;

/**
 * What only one of several nodes has: it copies partitions, stays away from commits while it is separated, and enters and leaves
 * the work of the cluster. Confined to the threads that start and stop the node.
 */
final class ClusterMember {
    private final NodeBasis node;
    private final NodeMetadata metadata;
    private final ClusterPart part;
    private final MajorityWatch majority;
    private final Replication replication;
    private final NodePartitions partitions;
    private final BrokerLifecycle lifecycle;

    ClusterMember(NodeBasis node, NodeMetadata metadata, OpenPartitions open, ClusterPart part) {
        this.node = node;
        this.metadata = metadata;
        this.part = part;
        Standstill standstill = new Standstill(node.clock());
        standstill.watch(node.vertx());
        this.majority = new MajorityWatch(part.membership(), metadata.controller(), standstill);
        metadata.tell(majority);
        this.replication = new Replication(node, metadata.controller(), open, part, majority);
        RightsInDoubt rights = new RightsInDoubt(
                node.vertx(),
                node.clock(),
                part.membership(),
                metadata.controller(),
                majority,
                metadata.controller(),
                node.config().accessControlled());
        rights.watch();
        this.partitions = new NodePartitions(node, metadata, open, replication.partitions(), rights);
        HeldUpWatch heldUp = new HeldUpWatch(part.membership(), metadata.controller(), node.clock(), part.leave());
        replication.partitions().whileDiskHangs(heldUp::diskHangs);
        this.lifecycle = new BrokerLifecycle(part.registration());
    }

    /** Partitions that other nodes copy. */
    NodePartitions partitions() {
        return partitions;
    }

    /** Starts to copy, and to serve those that do. */
    void startReplication() {
        replication.start(part.membership());
    }

    /** Looks in the images for its own part in the work. */
    void follow() {
        metadata.tell(lifecycle);
    }

    /** Has the copying end before everything that has started up to now. */
    void endReplicationFirst() {
        node.steps().done("replication", replication::stop);
    }

    /** Returns when this node may lead. */
    void enter() {
        lifecycle.enter(node.vertx(), metadata.controller());
        node.steps().done("partition leadership", () -> lifecycle.leave(metadata.controller(), majority));
    }
}
