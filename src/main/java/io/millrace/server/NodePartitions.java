package io.millrace.server;

import io.millrace.metadata.EffectiveConfigs;
import io.millrace.common.OperationError;
import io.millrace.common.memory.HeapUse;
import io.millrace.common.config.BrokerConfig;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.partition.PartitionReconciler;
import io.millrace.partition.PartitionVerticles;
import io.millrace.partition.housekeeping.Housekeeping;
import io.millrace.partition.housekeeping.PartitionAccounting;
import io.millrace.partition.housekeeping.PartitionOwnerScaler;
import io.millrace.partition.housekeeping.ReplicaMoves;
import java.util.Optional;
import java.util.function.Supplier;

/** Wires the partitions of a broker: their owners, hosting and housekeeping. Confined to the startup thread. */
final class NodePartitions {
    private final BrokerContext node;
    private final NodeMetadata metadata;
    private final OpenPartitions open;
    private final PartitionVerticles owners;
    private final Supplier<Optional<OperationError>> doubt;

    NodePartitions(
            BrokerContext node,
            NodeMetadata metadata,
            OpenPartitions open,
            PartitionVerticles owners,
            Supplier<Optional<OperationError>> doubt) {
        this.node = node;
        this.metadata = metadata;
        this.open = open;
        this.owners = owners;
        this.doubt = doubt;
    }

    /** Creates the partitions of a standalone broker, without replication. */
    static NodePartitions alone(BrokerContext node, NodeMetadata metadata, OpenPartitions open) {
        PartitionVerticles owners = new PartitionVerticles(
                node.vertx(), node.config(), node.clock(), open.directory(), new SocketWorkers(node.vertx())::on);
        return new NodePartitions(node, metadata, open, owners, Optional::empty);
    }

    /** Starts the partition owners, initially without partitions. */
    void start() {
        node.steps().done("the partition owners", () -> owners.stop().await());
        owners.start().await();
    }

    /** Subscribes to metadata images and opens the partitions that they assign to this broker. */
    void follow() {
        BrokerConfig config = node.config();
        PartitionReconciler hosting = new PartitionReconciler(
                node.vertx(),
                node.nodeId(),
                node.foundation().logs(),
                open.directory(),
                owners,
                (image, topic) -> EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(config, image), topic));
        metadata.tell(new PartitionAccounting(node.heap().account(HeapUse.PARTITIONS), node.nodeId()));
        metadata.tell(hosting);
        metadata.tell(new PartitionOwnerScaler(
                owners, image -> EffectiveConfigs.ofBroker(config, image).partitionInstances()));
        // Stopped after the controller, because any new image may require opening files.
        node.steps().done("partition hosting", () -> hosting.stop().await());
    }

    /** Makes disk reads stop before everything started so far. */
    void endReadsFirst() {
        node.steps().done("disk reads", () -> open.coldReads().drain().await());
    }

    /** Sets up replica moves between log directories, and resumes those interrupted by a shutdown. */
    ReplicaMoves moves() {
        ReplicaMoves moves = new ReplicaMoves(
                node.vertx(),
                node.foundation().logs().moves(),
                () -> metadata.config().replicaAlterLogDirsIoMaxBytesPerSecond());
        node.steps()
                .done(
                        "replica moves between log directories",
                        () -> moves.stop().await());
        moves.resume(open.directory());
        return moves;
    }

    /** Creates the housekeeping task without starting it. */
    Housekeeping housekeeping() {
        Housekeeping housekeeping = new Housekeeping(
                node.vertx(),
                node.config(),
                () -> metadata.config().housekeeping().cleanerBackoffMs(),
                node.clock(),
                node.foundation().logs(),
                open.directory());
        node.steps().done("housekeeping", () -> housekeeping.stop().await());
        return housekeeping;
    }

    OpenPartitions open() {
        return open;
    }

    /** Supplies the error for clients while this broker's credentials and ACLs may be stale. */
    Supplier<Optional<OperationError>> doubt() {
        return doubt;
    }

    PartitionVerticles owners() {
        return owners;
    }
}
