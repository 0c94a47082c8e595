package io.millrace.node;

import io.millrace.cluster.runtime.ControllerVerticle;
import io.millrace.net.SocketWorkers;
import io.millrace.partition.PartitionDirectory;
import io.millrace.tiering.MissingStore;
import io.millrace.tiering.Tiering;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The object store of one node, put together. Confined to the thread that starts the node. */
final class Tiers {
    private static final Logger log = LoggerFactory.getLogger(Tiers.class);

    /** In the first directory of log.dirs. Kafka has a directory of this name there too, and takes it for no partition. */
    private static final String CACHE = "remote-log-index-cache";

    private Tiers() {}

    /** Begins to work with the store that the configuration names; empty where it names none. */
    static Optional<Tiering> open(NodeBasis node, NodeMetadata metadata, PartitionDirectory directory)
            throws IOException {
        ControllerVerticle cluster = metadata.controller();
        if (node.config().remoteStore().isEmpty()) {
            node.config().remoteStoreWarning().ifPresent(log::warn);
            MissingStore.complaint(cluster.image(), node.nodeId()).ifPresent(log::warn);
            return Optional.empty();
        }
        Tiering tiering = new Tiering(
                new Tiering.Ports(
                        node.vertx(),
                        new SocketWorkers(node.vertx()).on("millrace-store"),
                        node.nodeId(),
                        node.config().cluster().isStandalone(),
                        cluster,
                        cluster,
                        directory,
                        node.clock(),
                        node.random(),
                        node.config().logDirs().get(0).resolve(CACHE),
                        node.foundation().logs().chunkFiles(),
                        System.getenv()),
                () -> metadata.config().remoteStore().orElseThrow());
        node.steps().done("tiered storage", () -> tiering.stop().await());
        tiering.start();
        return Optional.of(tiering);
    }
}
