package io.millrace.server;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.coordinator.transaction.service.BlockProducerIds;
import io.millrace.coordinator.transaction.service.TransactionMarkers;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.epoch.LeaderEpochConfirmation;

/**
 * Wires a broker's share, group and transaction coordinators. The last two depend on each other: the group coordinator
 * verifies a transaction before it writes an offset in it, and the transaction coordinator completes those offset
 * commits through the group coordinator. Confined to the startup thread.
 */
final class Coordinators {
    private final BrokerContext node;
    private final NodeMetadata metadata;
    private final BlockProducerIds producerIds;
    private final LeaderEpochConfirmation epochConfirmation;
    private final TransactionCoordination transactions;
    private final ShareCoordination shares;
    private final GroupCoordination groups;
    private final SchemaCoordination schemas;
    private final TableCoordination tables;
    private final TransactionMarkers markers;

    Coordinators(BrokerContext node, NodeMetadata metadata, HostedPartitions directory) {
        this.node = node;
        this.metadata = metadata;
        ControllerVerticle cluster = metadata.controller();
        this.producerIds = new BlockProducerIds(
                cluster, metadata.decisions(), () -> cluster.image().mirrors().firstProducerId());
        PeerCalls peers = Peers.of(node.resources(), node.nodeId());
        this.epochConfirmation = new LeaderEpochConfirmation(node.clock(), cluster, cluster, directory, peers);
        ShardHosts hosts = new ShardHosts(node, directory, epochConfirmation);
        this.transactions = new TransactionCoordination(node, hosts, cluster, peers, producerIds);
        this.shares = new ShareCoordination(node, hosts, cluster);
        this.groups = new GroupCoordination(node, hosts, transactions.verification(), shares);
        this.schemas = new SchemaCoordination(node, hosts, cluster);
        this.tables = new TableCoordination(node, hosts, cluster);
        this.markers = groups.markers(transactions.logMarkers());
    }

    void start() {
        epochConfirmation.serve().await();
        shares.start().await();
        groups.start().await();
        transactions.start(markers).await();
        schemas.start().await();
        tables.start().await();
    }

    /** Subscribes the coordinators to metadata images, after partition hosting. */
    void subscribe() {
        shares.listeners().forEach(metadata::subscribe);
        groups.listeners().forEach(metadata::subscribe);
        metadata.subscribe(transactions.listener());
        metadata.subscribe(schemas.listener());
        metadata.subscribe(tables.listener());
    }

    /** Makes the coordinators stop before everything started so far. */
    void stopFirst() {
        StartupSteps steps = node.steps();
        steps.done("the share coordinator", () -> shares.stop().await());
        steps.done("the group coordinator", () -> groups.stop().await());
        steps.done("the transaction coordinator", () -> transactions.stop().await());
        steps.done("the schema registry", () -> schemas.stop().await());
        steps.done("the table coordinator", () -> tables.stop().await());
    }

    BlockProducerIds producerIds() {
        return producerIds;
    }

    TransactionCoordination transactions() {
        return transactions;
    }

    ShareCoordination shares() {
        return shares;
    }

    GroupCoordination groups() {
        return groups;
    }

    TableCoordination tables() {
        return tables;
    }

    SchemaCoordination schemas() {
        return schemas;
    }

    /** Returns the writer of transaction markers for all partitions that this broker leads. */
    TransactionMarkers markers() {
        return markers;
    }
}
