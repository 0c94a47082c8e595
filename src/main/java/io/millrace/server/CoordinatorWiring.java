package io.millrace.server;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Extensions;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.coordinator.InternalTopicCodec;
import io.millrace.coordinator.group.event.GroupEventCodec;
import io.millrace.coordinator.transaction.TransactionEventCodec;
import io.millrace.coordinator.transaction.service.BlockProducerIds;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.CoordinatorLifecycle;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.ShardHosts;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.partition.transaction.TransactionMarkers;
import java.util.ArrayList;
import java.util.List;

/**
 * Wires a broker's coordinators. The group and transaction coordinators depend on each other: the group coordinator
 * verifies a transaction before it writes an offset in it, and the transaction coordinator completes those offset
 * commits through the group coordinator. Confined to the startup thread.
 */
final class CoordinatorWiring {
    private final BrokerContext broker;
    private final MetadataWiring metadata;
    private final BlockProducerIds producerIds;
    private final List<CoordinatorLifecycle> inOrder = new ArrayList<>();
    private final TransactionWiring transactions;
    private final GroupWiring groups;
    private final TransactionMarkers markers;

    CoordinatorWiring(FeatureContext context, MetadataWiring metadata, PeerCalls peers, List<BrokerFeature> features) {
        this.broker = context.broker();
        this.metadata = metadata;
        ControllerVerticle cluster = metadata.controller();
        ShardHosts hosts = context.shardHosts();
        this.producerIds = new BlockProducerIds(
                cluster,
                metadata.decisions(),
                broker.clock(),
                () -> cluster.image().mirrors().firstProducerId());
        this.transactions = new TransactionWiring(broker, hosts, cluster, peers, producerIds);
        this.groups = new GroupWiring(broker, hosts, transactions.verification(), context.extensions());
        this.markers = groups.markers(transactions.logMarkers());

        Extensions extensions = context.extensions();
        extensions.provide(
                InternalTopicCodec.class,
                new InternalTopicCodec(InternalTopics.CONSUMER_OFFSETS, new GroupEventCodec()));
        extensions.provide(
                InternalTopicCodec.class,
                new InternalTopicCodec(InternalTopics.TRANSACTION_STATE, new TransactionEventCodec()));

        List<CoordinatorLifecycle> ofFeatures = features.stream()
                .flatMap(feature -> feature.coordinators().stream())
                .toList();
        ofFeatures.stream().filter(CoordinatorLifecycle::beforeGroups).forEach(inOrder::add);
        inOrder.add(new CoordinatorLifecycle(
                "the group coordinator", groups.listeners(), groups::start, groups::stop, false));
        inOrder.add(new CoordinatorLifecycle(
                "the transaction coordinator",
                transactions.listeners(),
                () -> transactions.start(markers),
                transactions::stop,
                false));
        ofFeatures.stream().filter(coordinator -> !coordinator.beforeGroups()).forEach(inOrder::add);
    }

    void start() {
        inOrder.forEach(coordinator -> TimedWait.await(
                coordinator.name() + " to start", coordinator.start().get()));
    }

    /** Subscribes the coordinators to metadata images, after partition hosting. */
    void subscribe() {
        inOrder.forEach(coordinator -> coordinator.listeners().forEach(metadata::subscribe));
    }

    /** Makes the coordinators stop before everything started so far. */
    void stopFirst() {
        for (CoordinatorLifecycle coordinator : inOrder) {
            broker.steps().doneAsync(coordinator.name(), coordinator.stop());
        }
    }

    BlockProducerIds producerIds() {
        return producerIds;
    }

    TransactionWiring transactions() {
        return transactions;
    }

    GroupWiring groups() {
        return groups;
    }

    /** Returns the writer of transaction markers for all partitions that this broker leads. */
    TransactionMarkers markers() {
        return markers;
    }
}
