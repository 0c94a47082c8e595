package io.millrace.server.bootstrap;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.MetaProperties;
import io.millrace.log.directory.RestoreDirectories;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.MetadataLogOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a starting broker does with the directories of {@code log.dirs}, decided before anything is changed. Immutable.
 *
 * @param own the directories that the broker opens, or creates
 * @param foreign the directories that stay offline and untouched, each with the reason
 * @param superseded the directories with a metadata log that is no longer used
 */
public record DirectoryPlan(DirectoryContents own, Map<Path, String> foreign, List<Path> superseded) {
    private static final Logger log = LoggerFactory.getLogger(DirectoryPlan.class);

    /** Reads the directories that the metadata log in a directory has recorded for this broker. */
    @FunctionalInterface
    public interface Registry {
        RegisteredDirectories in(Path primary) throws IOException;
    }

    /**
     * Decides without changing anything. A foreign directory in the place of one of the broker's own is a disk that was mounted at the
     * wrong path, and affects only its partitions. Any other is more likely a wrong config.
     *
     * @throws StorageException if the broker must not start
     */
    public static DirectoryPlan decide(DirectoryContents all, int nodeId, Registry registry) throws IOException {
        RestoreDirectories.requireFinished(
                all.directories().stream().map(DirectoryScan::path).toList());
        Optional<DirectoryScan> primary = primaryOf(all);
        Optional<MetaProperties> identity = primary.flatMap(DirectoryScan::identity);
        Map<Path, String> foreign = new TreeMap<>();
        for (DirectoryScan directory : all.directories()) {
            if (identity.isPresent() && !directory.hasMetadataLog()) {
                mismatch(directory, identity.get()).ifPresent(reason -> foreign.put(directory.path(), reason));
            }
        }
        if (!foreign.isEmpty()) {
            Collection<String> vacated = registry.in(primary.orElseThrow().path())
                    .missingFrom(idsExcept(all, foreign.keySet()))
                    .values();
            foreign.keySet().removeIf(path -> !vacated.contains(path.toString()));
        }
        DirectoryContents own = except(all, foreign.keySet());
        own.requireOwner(nodeId);
        own.requireNoCopies();
        List<Path> superseded = own.directories().stream()
                .filter(directory -> directory.hasMetadataLog() && !primary.equals(Optional.of(directory)))
                .map(DirectoryScan::path)
                .toList();
        return new DirectoryPlan(own, foreign, superseded);
    }

    /** There are several metadata logs if a broker has run without the directory that had one. Earlier versions use the first. */
    public static Optional<DirectoryScan> primaryOf(DirectoryContents contents) {
        return contents.directories().stream()
                .filter(DirectoryScan::hasMetadataLog)
                .reduce((first, other) -> isNewer(other, first) ? other : first);
    }

    /** A copy that was made while the broker ran has the history of its original. */
    private static boolean isNewer(DirectoryScan one, DirectoryScan other) {
        return one.history().isNewerThan(other.history())
                || (!other.history().isNewerThan(one.history()) && isCopy(other) && !isCopy(one));
    }

    private static boolean isCopy(DirectoryScan directory) {
        try {
            return new MetadataLogOrigin(directory.path()).isCopy();
        } catch (IOException unreadable) {
            log.warn("Cannot determine whether {} is a copy: {}", directory.path(), unreadable.toString());
            return true;
        }
    }

    private static Optional<String> mismatch(DirectoryScan directory, MetaProperties own) {
        return directory
                .identityError()
                .or(() -> directory
                        .identity()
                        .filter(found -> found.nodeId() != own.nodeId()
                                || !found.clusterId().equals(own.clusterId()))
                        .map(found -> "it belongs to broker %s of cluster %s, but this is broker %s of cluster %s"
                                .formatted(found.nodeId(), found.clusterId(), own.nodeId(), own.clusterId())));
    }

    private static DirectoryContents except(DirectoryContents all, Set<Path> paths) {
        return new DirectoryContents(all.directories().stream()
                .filter(directory -> !paths.contains(directory.path()))
                .toList());
    }

    private static Set<String> idsExcept(DirectoryContents all, Set<Path> paths) {
        return except(all, paths).pathsById().keySet();
    }

    /** Decides for a starting broker, and renames the superseded metadata logs so that the primary directory is unambiguous. */
    static DirectoryPlan prepare(BrokerConfig config) throws IOException {
        DirectoryPlan plan = decide(
                DirectoryContents.scan(config.logDirs()),
                config.nodeId(),
                primary -> RegisteredDirectories.of(
                        FileMetadataLog.read(primary, config.cluster().isStandalone())
                                .state()
                                .image(),
                        config.nodeId()));
        DirectoryContents.requireUnused(plan.superseded);
        for (Path directory : plan.superseded) {
            // Fails if this version cannot read the metadata, which must leave all files unchanged.
            FileMetadataLog.read(
                    primaryOf(plan.own).orElseThrow().path(), config.cluster().isStandalone());
            Path file = directory.resolve(PrimaryLogDirectory.METADATA_LOG);
            Path renamed = file;
            for (int copy = 1; Files.exists(renamed); copy++) {
                renamed = directory.resolve(PrimaryLogDirectory.METADATA_LOG + "." + copy + "-stray");
            }
            FileReplacement.move(file, renamed);
            log.warn(
                    "log.dirs has several metadata logs. Using the one in {}, and keeping the other as {}",
                    primaryOf(plan.own).orElseThrow().path(),
                    renamed);
        }
        return plan;
    }

    /**
     * Returns why a standalone broker must not start: Millrace has used the directories, but none has the metadata log. New metadata
     * would lack the users, ACLs and configs, and the partitions on a disk that is not mounted.
     */
    public Optional<String> missingMetadataError() {
        return primaryOf(own).isPresent()
                ? Optional.empty()
                : firstUnaccepted(DirectoryScan::usedByMillrace)
                        .map(used ->
                                ("The log directory %s has been used before, but no directory in log.dirs contains the metadata log, %s."
                                                + " Check log.dirs, and that all disks are mounted. If the metadata log is permanently lost, accept the loss"
                                                + " with 'millrace log-dir reset-metadata %s'.")
                                        .formatted(used.path(), PrimaryLogDirectory.METADATA_LOG, used.path()));
    }

    /** Returns the cluster whose data prevents this broker from bootstrapping a new one; empty if there is none. */
    public Optional<String> existingCluster() {
        return firstUnaccepted(directory -> directory.usedByMillrace() || directory.hasLogs())
                .map(used -> own.clusterId().orElse("unknown"));
    }

    private Optional<DirectoryScan> firstUnaccepted(Predicate<DirectoryScan> used) {
        return own.metadataLossAccepted()
                ? Optional.empty()
                : own.directories().stream().filter(used).findFirst();
    }
}
