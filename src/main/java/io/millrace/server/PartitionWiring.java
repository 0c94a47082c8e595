package io.millrace.server;

import io.millrace.common.OperationError;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapUse;
import io.millrace.feature.BrokerContext;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.partition.hosting.PartitionReconciler;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.housekeeping.Housekeeping;
import io.millrace.partition.housekeeping.PartitionAccounting;
import io.millrace.partition.housekeeping.PartitionOwnerScaler;
import io.millrace.partition.housekeeping.ReplicaMoves;
import io.millrace.partition.logdir.CordonListener;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.server.bootstrap.NewLogFsync;
import io.millrace.server.bootstrap.TopicInventory;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Wires the partitions of a broker: their owners, hosting and housekeeping. Confined to the startup thread. */
final class PartitionWiring {
    private final BrokerContext broker;
    private final MetadataWiring metadata;
    private final OpenPartitions openPartitions;
    private final PartitionVerticles owners;
    private final Supplier<Optional<OperationError>> staleAclError;
    private final Supplier<Optional<OperationError>> minorityError;

    PartitionWiring(
            BrokerContext broker,
            MetadataWiring metadata,
            OpenPartitions openPartitions,
            PartitionVerticles owners,
            Supplier<Optional<OperationError>> staleAclError,
            Supplier<Optional<OperationError>> minorityError) {
        this.broker = broker;
        this.metadata = metadata;
        this.openPartitions = openPartitions;
        this.owners = owners;
        this.staleAclError = staleAclError;
        this.minorityError = minorityError;
    }

    /** Creates the partitions of a standalone broker, without replication. */
    static PartitionWiring standalone(BrokerContext broker, MetadataWiring metadata, OpenPartitions openPartitions) {
        PartitionVerticles owners = new PartitionVerticles(
                broker.vertx(),
                broker.scheduler(),
                broker.config(),
                broker.clock(),
                openPartitions.directory(),
                new SocketWorkers(broker.vertx())::contextOn);
        return new PartitionWiring(broker, metadata, openPartitions, owners, Optional::empty, Optional::empty);
    }

    /** Starts the partition owners, initially without partitions. */
    void start() {
        broker.steps().doneAsync("the partition owners", owners::stop);
        TimedWait.await("the partition owners to start", owners.start());
    }

    /** Subscribes to metadata images and opens the partitions that they assign to this broker. */
    void subscribe(List<PartitionHold.Factory> holds) {
        BrokerConfig config = broker.config();
        PartitionReconciler hosting = new PartitionReconciler(
                broker.vertx(),
                broker.nodeId(),
                broker.resources().logs(),
                openPartitions.directory(),
                owners,
                (image, topic) -> EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(config, image), topic),
                holds);
        metadata.subscribe(new PartitionAccounting(broker.heap().account(HeapUse.PARTITIONS), broker.nodeId()));
        metadata.subscribe(
                new CordonListener(broker.vertx(), config, broker.resources().logs(), metadata.controller()));
        metadata.subscribe(hosting);
        metadata.subscribe(new PartitionOwnerScaler(
                owners, image -> EffectiveConfigs.ofBroker(config, image).partitionInstances()));
        // Stopped after the controller, because any new image may require opening files.
        broker.steps().doneAsync("partition hosting", hosting::stop);
    }

    /** Records which logs exist, for the next startup to recognize a lost one. Call after {@link #subscribe}. */
    void subscribeInventory() {
        LogManager logs = broker.resources().logs();
        metadata.subscribe(new NewLogFsync(broker.vertx(), broker.nodeId(), logs));
        metadata.subscribe(new TopicInventory(broker.vertx(), broker.config(), logs));
    }

    /** Makes disk reads stop before everything started so far. */
    void stopReadsFirst() {
        broker.steps().doneAsync("disk reads", () -> openPartitions.coldReads().drain());
    }

    /** Sets up replica moves between log directories, and resumes those interrupted by a shutdown. */
    ReplicaMoves moves() {
        ReplicaMoves moves = new ReplicaMoves(
                broker.vertx(),
                broker.scheduler(),
                broker.resources().logs().moves(),
                () -> metadata.config().replicaAlterLogDirsIoMaxBytesPerSecond());
        broker.steps().doneAsync("replica moves between log directories", moves::stop);
        moves.resume(openPartitions.directory());
        return moves;
    }

    /** Creates the housekeeping task without starting it. */
    Housekeeping housekeeping() {
        Housekeeping housekeeping = new Housekeeping(
                broker.vertx(),
                broker.scheduler(),
                broker.config(),
                () -> metadata.config().housekeeping().cleanerBackoffMs(),
                broker.clock(),
                broker.resources().logs(),
                openPartitions.directory());
        broker.steps().doneAsync("housekeeping", housekeeping::stop);
        broker.steps().done("the pacing of background work", broker.scheduler().budget()::lift);
        return housekeeping;
    }

    OpenPartitions openPartitions() {
        return openPartitions;
    }

    /** Supplies the error for clients while this broker's credentials and ACLs may be stale. */
    Supplier<Optional<OperationError>> staleAclError() {
        return staleAclError;
    }

    /** Supplies the error for clients while a majority may be running without this broker. */
    Supplier<Optional<OperationError>> minorityError() {
        return minorityError;
    }

    PartitionVerticles owners() {
        return owners;
    }
}
