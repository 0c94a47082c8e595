package io.millrace.server;

import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.transaction.service.TransactionMarkers;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.OpenLinks;
import io.millrace.feature.mirror.source.KafkaSources;
import io.millrace.feature.queues.partition.ShareOffsets;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** Wires the mirroring of topics from other clusters on a broker. Confined to the startup thread. */
final class Mirrors {
    private final BrokerContext node;
    private final NodeMetadata metadata;
    private final HostedPartitions directory;
    private final OpenLinks openLinks;

    Mirrors(BrokerContext node, NodeMetadata metadata, HostedPartitions directory) {
        this.node = node;
        this.metadata = metadata;
        this.directory = directory;
        this.openLinks = new OpenLinks(
                node.vertx(),
                node.nodeId(),
                directory,
                new KafkaSources(node.vertx(), node.config().mirrorSettingsDirectory()),
                metadata.controller(),
                node.clock());
    }

    /** Subscribes mirroring to metadata images, after partition hosting. */
    void subscribe() {
        metadata.subscribe(openLinks);
    }

    /**
     * Starts the periodic mirroring tasks.
     *
     * @param positionsTopic creates the consumer offsets topic if it does not exist
     */
    MirrorService serve(
            MetadataCommands commands,
            GroupService groups,
            ShareOffsets shares,
            LogViews logs,
            TransactionMarkers markers,
            Supplier<Future<?>> positionsTopic) {
        node.steps().done("mirroring", () -> openLinks.stop().await());
        MirrorService service = new MirrorService(
                new MirrorService.Dependencies(
                        node.vertx(),
                        node.nodeId(),
                        metadata.controller(),
                        commands,
                        new MirrorDecisions(node.config(), node.heap()),
                        node.random(),
                        directory,
                        groups,
                        shares,
                        logs,
                        markers,
                        positionsTopic,
                        node.clock()),
                openLinks);
        Runnable end = service.start();
        node.steps().done("the mirror link monitor", end::run);
        return service;
    }
}
