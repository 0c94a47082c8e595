package io.millrace.node;

import io.millrace.cluster.runtime.ControllerVerticle;
import io.millrace.partition.PartitionDirectory;
import io.millrace.peer.PeerCalls;
import io.millrace.service.term.TermConfirmation;
import io.millrace.service.transaction.BlockProducerIds;
import io.millrace.service.transaction.TransactionMarkers;

/**
 * What coordinates share groups, groups and transactions on one node. Groups ask transactions before an offset is written in one,
 * and transactions end through groups what they wrote there: each needs a piece of the other. Confined to the thread that
 * starts the node.
 */
final class Coordinators {
    private final NodeBasis node;
    private final NodeMetadata metadata;
    private final BlockProducerIds producerIds;
    private final TermConfirmation terms;
    private final TransactionCoordination transactions;
    private final ShareCoordination shares;
    private final GroupCoordination groups;
    private final SchemaCoordination schemas;
    private final TableCoordination tables;
    private final TransactionMarkers markers;

    Coordinators(NodeBasis node, NodeMetadata metadata, PartitionDirectory directory) {
        this.node = node;
        this.metadata = metadata;
        ControllerVerticle cluster = metadata.controller();
        this.producerIds = new BlockProducerIds(
                cluster, metadata.decisions(), () -> cluster.image().mirrors().firstProducerId());
        PeerCalls peers = Peers.of(node.foundation(), node.nodeId());
        this.terms = new TermConfirmation(node.clock(), cluster, cluster, directory, peers);
        ShardHosts hosts = new ShardHosts(node, directory, terms);
        this.transactions = new TransactionCoordination(node, hosts, cluster, peers, producerIds);
        this.shares = new ShareCoordination(node, hosts, cluster);
        this.groups = new GroupCoordination(node, hosts, transactions.verification(), shares);
        this.schemas = new SchemaCoordination(node, hosts, cluster);
        this.tables = new TableCoordination(node, hosts, cluster);
        this.markers = groups.markers(transactions.logMarkers());
    }

    void start() {
        terms.serve().await();
        shares.start().await();
        groups.start().await();
        transactions.start(markers).await();
        schemas.start().await();
        tables.start().await();
    }

    /** Coordinates what the images say, behind the hosting of partitions. */
    void follow() {
        shares.listeners().forEach(metadata::tell);
        groups.listeners().forEach(metadata::tell);
        metadata.tell(transactions.listener());
        metadata.tell(schemas.listener());
        metadata.tell(tables.listener());
    }

    /** Has the coordination end before everything that has started up to now. */
    void endFirst() {
        StartSteps steps = node.steps();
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

    /** Writes markers to everything that this node leads. */
    TransactionMarkers markers() {
        return markers;
    }
}
