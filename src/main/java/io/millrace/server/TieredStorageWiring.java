package io.millrace.server;

import io.millrace.feature.BrokerContext;
import io.millrace.feature.tiering.runtime.MissingRemoteStorageAlert;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.partition.HostedPartitions;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the tiered storage of a broker. Confined to the startup thread. */
final class TieredStorageWiring {
    private static final Logger log = LoggerFactory.getLogger(TieredStorageWiring.class);

    /**
     * Located in the first directory of log.dirs. Kafka uses the same name there and does not treat it as a partition.
     */
    private static final String CACHE = "remote-log-index-cache";

    private TieredStorageWiring() {}

    /** Starts tiered storage, or returns empty if no remote storage is configured. */
    static Optional<Tiering> open(BrokerContext node, NodeMetadata metadata, HostedPartitions directory)
            throws IOException {
        ControllerVerticle cluster = metadata.controller();
        if (node.config().remoteStore().isEmpty()) {
            node.config().remoteStoreWarning().ifPresent(log::warn);
            MissingRemoteStorageAlert.alertMessage(cluster.image(), node.nodeId())
                    .ifPresent(log::warn);
            return Optional.empty();
        }
        Tiering tiering = new Tiering(
                new Tiering.Dependencies(
                        node.vertx(),
                        new SocketWorkers(node.vertx()).contextOn("millrace-store"),
                        node.nodeId(),
                        node.config().cluster().isStandalone(),
                        cluster,
                        cluster,
                        directory,
                        node.clock(),
                        node.random(),
                        node.config().logDirs().get(0).resolve(CACHE),
                        node.resources().logs().chunkFiles(),
                        System.getenv()),
                () -> metadata.config().remoteStore().orElseThrow());
        node.steps().done("tiered storage", () -> tiering.stop().await());
        tiering.start();
        return Optional.of(tiering);
    }
}
