package io.millrace.server.bootstrap;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryHistory;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.LocalLog;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Decides which replicas of a broker may have lost records since its last registered process, from what its directories hold and what
 * the metadata expects. Reads no files. Immutable.
 */
public final class ReplicaLosses implements ReplicaLoss.Lookup {
    private final int nodeId;
    private final LocalLogs logs;
    private final Optional<Map<TopicId, TopicInventory.Entry>> inventory;
    private final Predicate<TopicRegistration> flushesBeforeAck;
    private final UUID registered;
    private final Map<String, String> missingDirectories;
    private final List<DirectoryHistory> histories = new ArrayList<>();

    private final Map<Path, Directory> directories = new HashMap<>();
    private final boolean inventoryIsCurrent;
    private final boolean crashedWithoutInventory;

    /** How an online directory relates to the last registered process. */
    private enum Use {
        /** That process used it. */
        CURRENT,
        /** It was not mounted then, or is an older copy. */
        RETURNED,
        NEW
    }

    private record Directory(Use use, boolean crashed, boolean lostWal) {}

    /**
     * Weighs the evidence.
     *
     * @param online the usable directories, as they were before this process changed them
     * @param incarnation identifies the starting process
     */
    public ReplicaLosses(
            BrokerConfig config,
            ClusterImage image,
            DirectoryContents online,
            LocalLogs logs,
            Optional<Map<TopicId, TopicInventory.Entry>> inventory,
            UUID incarnation) {
        this.nodeId = config.nodeId();
        this.logs = logs;
        this.inventory = inventory;
        this.flushesBeforeAck = TopicInventory.flushesBeforeAck(config, image);
        this.registered = Optional.ofNullable(image.brokers().get(nodeId))
                .map(BrokerRegistration::incarnation)
                .orElse(BrokerRegistration.STANDALONE);
        RegisteredDirectories recorded = RegisteredDirectories.of(image, nodeId);
        this.missingDirectories = recorded.missingFrom(online.pathsById().keySet());
        boolean anonymous =
                registered.equals(BrokerRegistration.STANDALONE) || registered.equals(BrokerRegistration.RESTORED);
        boolean keptHistory = online.directories().stream()
                .anyMatch(directory -> directory.history().contains(registered));
        for (DirectoryScan directory : online.directories()) {
            DirectoryHistory found = directory.history();
            boolean assumedCurrent = anonymous || (found.isEmpty() && !keptHistory);
            add(
                    directory,
                    (assumedCurrent ? found.with(registered, false) : found)
                            .with(incarnation, !online.stoppedCleanly()));
        }
        // While all recorded directories are present, a new one is an addition, and replaces no disk that had logs.
        boolean complete = missingDirectories.isEmpty()
                && config.logDirs().stream()
                        .map(path -> directories.get(path.toAbsolutePath().normalize()))
                        .allMatch(directory -> directory != null
                                && (directory.use() == Use.CURRENT
                                        || (directory.use() == Use.NEW
                                                && !recorded.pathsById().isEmpty())));
        this.inventoryIsCurrent = complete && inventory.isPresent() && !anonymous;
        this.crashedWithoutInventory = complete
                && anonymous
                && !online.stoppedCleanly()
                && online.directories().stream()
                        .allMatch(directory -> directory.identity().isPresent());
    }

    private void add(DirectoryScan directory, DirectoryHistory history) {
        histories.add(history);
        Use use = history.contains(registered)
                ? Use.CURRENT
                : directory.identity().isPresent() ? Use.RETURNED : Use.NEW;
        directories.put(directory.path(), new Directory(use, history.crashed(registered), directory.lostWal()));
    }

    private Directory directoryAt(Path path) {
        return directories.getOrDefault(path, new Directory(Use.NEW, true, false));
    }

    /** Returns whether the log of a deleted topic has all its records. The registration records losses only for existing topics. */
    boolean isIntact(LocalLog local, ClusterImage image) {
        LocalLogs.Log log = logs.readable().get(local.name());
        SoftDeletedTopic deleted = image.deletions().restorable().get(local.topicId());
        Directory directory = directoryAt(FileReplacement.directoryOf(local.directory()));
        return log != null
                && log.firstMissing().isEmpty()
                && directory.use() == Use.CURRENT
                && !directory.lostWal()
                && (deleted == null || !mayLackUnflushed(directory, deleted.topic()));
    }

    private boolean mayLackUnflushed(Directory directory, TopicRegistration topic) {
        return directory.crashed() && (applied(topic).unflushed() || !flushesBeforeAck.test(topic));
    }

    /** Returns the history of each directory, with the starting process at its end. */
    List<DirectoryHistory> histories() {
        return histories;
    }

    /** Returns whether the last registered process used a log directory. */
    boolean isCurrent(Path directory) {
        return directoryAt(directory).use() == Use.CURRENT;
    }

    /** Returns the last paths of the registered directories that are not online, by ID. */
    public Map<String, String> missingDirectories() {
        return missingDirectories;
    }

    @Override
    public boolean lacksDirectory() {
        return !missingDirectories.isEmpty();
    }

    @Override
    public ReplicaLoss of(TopicRegistration topic, int partition) {
        TopicPartition name = new TopicPartition(topic.name(), partition);
        LocalLogs.Log log = logs.readable().get(name);
        if (log != null && log.topicId().equals(topic.id())) {
            return of(topic, topic.partitions().get(partition), log);
        }
        if (logs.unreadable().test(name)) {
            return ReplicaLoss.PARTIAL;
        }
        // Kafka and earlier standalone brokers keep no inventory, but their checkpoints list all logs except the
        // newest.
        boolean uncreated = inventoryIsCurrent
                ? partition >= applied(topic).partitions()
                : crashedWithoutInventory && !logs.checkpointed().test(name);
        return uncreated ? ReplicaLoss.UNLISTED : ReplicaLoss.MISSING;
    }

    private ReplicaLoss of(TopicRegistration topic, PartitionRegistration partition, LocalLogs.Log log) {
        Directory directory = directoryAt(log.logDirectory());
        long missing = log.firstMissing().orElse(Long.MAX_VALUE);
        boolean unflushed = directory.lostWal()
                || (log.firstMissing().isPresent() && missing >= MissingRecordsMarker.NO_SEGMENTS)
                || mayLackUnflushed(directory, topic);
        boolean single = partition.replicas().size() == 1;
        boolean awaited = partition.election().lostLogs().contains(nodeId);
        if (single && isWrongLog(partition, log, awaited)) {
            return ReplicaLoss.MISSING;
        }
        if (log.firstMissing().isPresent() && (missing < log.endOffset() || !unflushed)) {
            return ReplicaLoss.PARTIAL;
        }
        if (directory.use() != Use.CURRENT) {
            // An empty log may have been created in the mount point, while the disk was not mounted before.
            return log.endOffset() == 0 && !awaited ? ReplicaLoss.MISSING : ReplicaLoss.OUTDATED;
        }
        if (single && awaited && log.sizeBytes() > 0) {
            return ReplicaLoss.OUTDATED; // Nothing is appended without a leader, so an operator has put the log back.
        }
        return unflushed ? ReplicaLoss.UNFLUSHED : ReplicaLoss.NONE;
    }

    /** Returns whether a partition without other replicas would restart from a log that is not the one that it last used. */
    private boolean isWrongLog(PartitionRegistration partition, LocalLogs.Log log, boolean awaited) {
        if (log.sizeBytes() == 0 && log.firstMissing().orElse(Long.MAX_VALUE) < MissingRecordsMarker.POSSIBLY_AT_END) {
            return true; // Every segment is gone.
        }
        if (!awaited) {
            // The partition has continued elsewhere since this directory was last used.
            return directoryAt(log.logDirectory()).use() == Use.RETURNED && !missingDirectories.isEmpty();
        }
        if (log.sizeBytes() > 0) {
            return log.lastRecordEpoch() < partition.uncleanEpoch() && !missingDirectories.isEmpty();
        }
        // The empty log may stand in for one on a missing disk. A directory under a disk that has returned was only its
        // mount point.
        return !missingDirectories.values().stream()
                .allMatch(path -> directoryAt(Path.of(path)).use() == Use.RETURNED);
    }

    private TopicInventory.Entry applied(TopicRegistration topic) {
        return inventory.orElse(Map.of()).getOrDefault(topic.id(), TopicInventory.Entry.UNKNOWN_TOPIC);
    }

    /** Returns the partitions of which the broker is an eligible replica in this image, but may have lost records. */
    public Map<ReplicaLoss, List<String>> among(ClusterImage image) {
        Map<ReplicaLoss, List<String>> names = new EnumMap<>(ReplicaLoss.class);
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                ReplicaLoss loss = partition.isEligible(nodeId) ? of(topic, partition.partition()) : ReplicaLoss.NONE;
                if (loss != ReplicaLoss.NONE) {
                    names.computeIfAbsent(loss, first -> new ArrayList<>())
                            .add(topic.name() + "-" + partition.partition());
                }
            }
        }
        names.values().forEach(Collections::sort);
        return names;
    }
}
