package io.millrace.server.bootstrap;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.log.MetadataLogOrigin;
import io.millrace.metadata.store.ClusterStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits the {@link RollbackGaps} before a broker registers with metadata from a backup. Confined to the startup thread. */
final class RestoredMetadata {
    private static final Logger log = LoggerFactory.getLogger(RestoredMetadata.class);

    private RestoredMetadata() {}

    /** @param members the incarnations of the running brokers of a cluster, by node ID */
    static void skipLostIds(
            BrokerConfig config,
            DirectoryContents contents,
            ClusterStore store,
            Supplier<Map<Integer, UUID>> members,
            RandomGenerator random)
            throws IOException {
        Path directory = config.primaryLogDir();
        MetadataLogOrigin origin = new MetadataLogOrigin(directory);
        boolean copied = origin.isCopy();
        boolean recorded = origin.isRecorded();
        boolean outdated = isOutdated(store.state().image(), config.nodeId(), contents);
        boolean skipped = new StartupCommits(store, config.nodeId())
                .commit(state -> RollbackGaps.areNeeded(
                                state,
                                copied || outdated || cannotTell(state, config.nodeId(), contents, recorded),
                                members.get())
                        ? new Decision<>(RollbackGaps.skip(state, random), true)
                        : new Decision<>(List.of(), false));
        if (skipped && outdated) {
            log.warn(
                    "The metadata log in {} does not know the last start of this broker. Unless that start failed, the log is an older"
                            + " copy, and lacks the later changes to topics, configs, users and ACLs. Skipped the IDs and epochs that may have been issued since",
                    directory);
        } else if (skipped) {
            log.info(
                    "The metadata in {} {} copied or restored, and may lack later changes. Skipped the producer IDs,"
                            + " epochs and schema IDs that may have been issued since",
                    directory,
                    contents.areNew() || !(copied || recorded) ? "may have been" : "was");
        }
        try {
            origin.record();
        } catch (IOException failed) {
            log.warn(
                    "Cannot write {} in {}: {}. If you restore a backup of this directory, create the file {} in it",
                    MetadataLogOrigin.FILE,
                    directory,
                    FileErrorMessages.describe(failed),
                    MetadataLogOrigin.RESTORED_FILE);
        }
    }

    /**
     * A broker without its metadata log does not know whether the others were restored. If it registered first without skipping, they would take it
     * for a survivor. A standalone broker that becomes a cluster has already checked its metadata.
     */
    private static boolean cannotTell(ClusterState state, int nodeId, DirectoryContents contents, boolean hasOrigin) {
        boolean lostDisk = !RegisteredDirectories.of(state.image(), nodeId)
                .missingFrom(contents.pathsById().keySet())
                .isEmpty();
        return (contents.areNew() || (lostDisk && !hasOrigin)) && state.controllerEpoch() > 0;
    }

    /** Returns whether a directory has been used since the last start that the metadata knows. */
    private static boolean isOutdated(ClusterImage image, int nodeId, DirectoryContents contents) {
        BrokerRegistration last = image.brokers().get(nodeId);
        return last != null
                && contents.directories().stream()
                        .anyMatch(directory -> directory.history().continuesAfter(last.incarnation()));
    }
}
