package io.millrace.log.directory;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.Mounts;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.recovery.LogLoader;
import io.millrace.log.remote.ChunkFiles;
import io.millrace.log.wal.WriteAheadLog;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Holds all logs of this broker across its log directories, and creates new ones. {@link LoadedDirectories} loads them,
 * {@link LogDisposal} removes them, and {@link LogShutdown} closes them.
 *
 * <p>Thread-safe because it uses concurrent maps. Each log that it returns belongs to that partition's owner.
 */
public final class LogManager implements AutoCloseable {

    private final LogEnvironment environment;
    private final String clusterId;
    private final List<LogDirectory> online;
    private final List<LogDirState> offline;
    private final List<Path> configured;
    private final NamedLogs logs;
    private final LogMoves moves;
    private final LogCheckpointer checkpointer;
    private final AtomicInteger closedCount = new AtomicInteger();
    private final LogPlacement placement;
    private final LogDisposal disposal;

    private LogManager(LogEnvironment environment, OpenedLogDirectories directories, LoadedDirectories loaded) {
        this.environment = environment;
        this.clusterId = loaded.clusterId();
        this.online = directories.online();
        this.offline = directories.offline();
        this.configured = directories.configured();
        this.logs = new NamedLogs(environment, loaded);
        this.placement = new LogPlacement(online, environment.mounts());
        this.moves = new LogMoves(environment, online, placement, loaded.interruptedMoves());
        this.checkpointer = new LogCheckpointer(environment, online, logs, moves);
        this.disposal = new LogDisposal(environment, online, logs, moves);
    }

    /**
     * Locks and loads every directory of {@code log.dirs}. An unreadable directory is marked offline with a reason;
     * this method fails if all are offline.
     *
     * @param topicConfigs returns the effective config of a topic by name, for the logs found on disk
     * @throws StorageException with a user-facing message, if a directory is locked by another process, is not
     *     writable, or holds another broker's data
     */
    public static LogManager open(BrokerConfig config, Function<String, TopicConfig> topicConfigs, Clock clock)
            throws StorageException {
        return open(config, topicConfigs, clock, FileOpener.SYSTEM);
    }

    /**
     * As {@link #open(BrokerConfig, Function, Clock)}, within a broker's heap limits.
     *
     * @param clusterId the ID for new directories, if the cluster has one
     * @param excluded the directories that stay offline, each with the reason
     */
    public static LogManager open(
            BrokerConfig config,
            Function<String, TopicConfig> topicConfigs,
            Clock clock,
            HeapBudget heap,
            Optional<String> clusterId,
            Map<Path, String> excluded,
            DuplicateLogs.Preference duplicates)
            throws StorageException {
        return open(
                config,
                topicConfigs,
                LogEnvironment.create(clock, FileOpener.SYSTEM, config.producerIdExpirationMs(), heap),
                clusterId,
                excluded,
                duplicates);
    }

    /** As {@link #open(BrokerConfig, Function, Clock)}, with a custom opener for segment files. */
    public static LogManager open(
            BrokerConfig config, Function<String, TopicConfig> topicConfigs, Clock clock, FileOpener opener)
            throws StorageException {
        return open(
                config,
                topicConfigs,
                LogEnvironment.create(clock, opener, config.producerIdExpirationMs()),
                Optional.empty(),
                Map.of(),
                DuplicateLogs.Preference.LATEST_RECORDS);
    }

    private static LogManager open(
            BrokerConfig config,
            Function<String, TopicConfig> topicConfigs,
            LogEnvironment environment,
            Optional<String> clusterId,
            Map<Path, String> excluded,
            DuplicateLogs.Preference duplicates)
            throws StorageException {
        OpenedLogDirectories directories = OpenedLogDirectories.open(config.logDirs(), excluded);
        try {

            LogManager manager = new LogManager(
                    environment,
                    directories,
                    LoadedDirectories.load(
                            directories.online(), config, topicConfigs, environment, clusterId, duplicates));
            environment.checkpoints().writers(manager::checkpointDirectory, manager.checkpointer::checkpointLogStarts);
            manager.disposal.kept().load(directories.online(), manager.logs());
            manager.checkpointer.checkpointAfterLoad();
            manager.completeRestores();
            return manager;
        } catch (StorageException refused) {
            directories.close();
            throw refused;
        } catch (IOException failed) {
            directories.close();
            throw new StorageException(
                    "Cannot load the logs in " + config.logDirs() + ": " + FileErrorMessages.describe(failed)
                            + ". Check the disk and the file permissions.",
                    failed);
        }
    }

    /** Returns whether the partition has a directory that could not be opened. */
    public boolean isUnreadable(TopicPartition topicPartition) {
        return logs.unreadable().contains(topicPartition);
    }

    /** Returns the partitions that are {@link #isUnreadable}. */
    public Set<TopicPartition> unreadable() {
        return Set.copyOf(logs.unreadable());
    }

    public LogDisposal disposal() {
        return disposal;
    }

    /** Returns the cluster ID in {@code meta.properties}, which is written at the first startup. */
    public String clusterId() {
        return clusterId;
    }

    /** Returns whether every directory was shut down cleanly, so that none needed recovery. */
    public boolean stoppedCleanly() {
        return online.stream().allMatch(LogDirectory::stoppedCleanly);
    }

    /** Returns the directories whose logs may lack acknowledged records, because their write-ahead log was corrupt or missing. */
    public List<Path> directoriesWithLostWal() {
        return onlineDirectories().stream().filter(WalLossMarker::exists).toList();
    }

    /** Returns whether a checkpoint file listed the partition at startup. */
    public boolean wasCheckpointed(TopicPartition topicPartition) {
        return online.stream()
                .anyMatch(directory -> directory.initialCheckpoints().contains(topicPartition));
    }

    public List<Path> onlineDirectories() {
        return online.stream().map(LogDirectory::path).toList();
    }

    /** Call once the replicas in {@link #directoriesWithLostWal} have left the ISRs that have other members. */
    public void clearLostWals() throws IOException {
        for (Path directory : directoriesWithLostWal()) {
            WalLossMarker.delete(directory);
        }
    }

    public Collection<PartitionLog> logs() {
        return logs.open();
    }

    public Optional<PartitionLog> log(TopicPartition topicPartition) {
        return Optional.ofNullable(logs.open(topicPartition));
    }

    /** Cache files of tiered storage, which share the limit on open files with the logs. */
    public ChunkFiles chunkFiles() {
        return new ChunkFiles(environment.files());
    }

    /** The write-ahead logs of the online directories. */
    public Collection<WriteAheadLog> writeAheadLogs() {
        return environment.writeAheadLogs().all();
    }

    public Mounts mounts() {
        return environment.mounts();
    }

    public BackgroundBudget backgroundBudget() {
        return environment.background();
    }

    /** Moves between log directories. */
    public LogMoves moves() {
        return moves;
    }

    /** Sets the directories, by absolute path, in which no new logs are created. */
    public void cordon(Set<Path> directories) {
        placement.cordon(directories);
    }

    /** Sets the directories, by absolute path, that a new log gets only if there is no other. The function is called on any thread. */
    public void avoid(Function<TopicPartition, Set<Path>> directories) {
        placement.avoid(directories);
    }

    /**
     * Returns the existing log, or restores the kept log of this topic ID, or creates one in the uncordoned online directory with the
     * fewest partitions. See {@link #completeRestores}.
     */
    public PartitionLog create(TopicPartition topicPartition, TopicId topicId, TopicConfig config) throws IOException {
        PartitionLog present = logs.load(topicPartition, config);
        if (present != null) {
            assignTopicId(present, topicId);
            present.updateConfig(config);
            return present;
        }
        LogDirectory.forEach(online, former -> former.fsyncDeletionOf(topicPartition));
        Optional<KeptLogs.Entry> kept = disposal.kept().find(new PartitionId(topicId, topicPartition.partition()));
        LogDirectory directory;
        if (kept.isPresent()) {
            directory = directoryAt(FileReplacement.directoryOf(kept.get().directory()));
            directory.partitionCount().incrementAndGet();
        } else {
            directory = placement.reserve(topicPartition);
        }
        try {
            environment.mounts().requireMounted(directory.path());
            if (directory.hasCheckpointEntry(topicPartition)) {
                // Otherwise, after a crash, the entries of a deleted log of this name would apply to the new one.
                checkpointDirectory(directory.path());
            }
            environment.writeAheadLogs().revoke(directory.path(), topicPartition);
            Path path = directory.path().resolve(topicPartition.toString());
            if (LogFiles.hasExactName(path) && LogFiles.recordBytes(path) > 0) {
                environment
                        .setAside()
                        .add(
                                path,
                                topicPartition,
                                PartitionMetadataFile.readIfValid(path),
                                0,
                                "the directory appeared while the broker was running, and a new log needs its name");
            }
            PartitionLog created = kept.isPresent()
                    ? disposal.kept().restore(kept.get(), topicPartition, config)
                    : LogLoader.create(
                            environment,
                            topicPartition,
                            topicId,
                            path,
                            config,
                            siblingOf(topicPartition, topicId, directory));
            logs.add(created);
            environment.checkpoints().markStale();
            return created;
        } catch (IOException | RuntimeException failed) {
            directory.partitionCount().decrementAndGet();
            throw failed;
        }
    }

    /**
     * Finds a log whose topic ID file a new log can share. Only internal topics do that, because a client's first request waits for
     * their many partitions. Elsewhere, one corrupt file must not take a whole topic offline.
     */
    private Optional<Path> siblingOf(TopicPartition name, TopicId topicId, LogDirectory directory) {
        for (int other = name.partition() - 1; other >= 0 && name.topic().startsWith("__"); other--) {
            PartitionLog sibling = logs.open(new TopicPartition(name.topic(), other));
            if (sibling != null && sibling.topicId().equals(topicId) && directory.contains(sibling)) {
                return Optional.of(sibling.directory());
            }
        }
        return Optional.empty();
    }

    /** Checkpoints the logs that {@link #create} has restored, all at once. */
    public void completeRestores() {
        disposal.kept().completeRestores(checkpointer);
    }

    private static void assignTopicId(PartitionLog log, TopicId topicId) throws IOException {
        if (log.topicId().equals(TopicId.ZERO)) {
            log.assignTopicId(topicId);
        } else if (!log.topicId().equals(topicId)) {
            throw new StorageException(log.directory() + " contains the log of topic ID " + log.topicId()
                    + ", but the topic with this name has ID " + topicId
                    + ". Move the directory out of the log directory.");
        }
    }

    /** Returns the logs that are set aside in the online directories, without disk access. */
    public List<SetAsideLog> setAsideLogs() {
        return environment.setAside().all();
    }

    private LogDirectory directoryAt(Path path) {
        return online.stream()
                .filter(directory -> directory.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    /** State of each directory of {@code log.dirs}, in that order. */
    public List<LogDirState> directories() {
        List<LogDirState> states = new ArrayList<>(offline);
        online.forEach(directory -> states.add(stateOf(directory)));
        states.sort(Comparator.comparingInt(state -> configured.indexOf(state.path())));
        return states;
    }

    /** Returns the paths of all log directories, in the order of {@link #directories}, without disk access. */
    public List<Path> configuredDirectories() {
        return configured;
    }

    private LogDirState stateOf(LogDirectory directory) {
        boolean cordoned = placement.isCordoned(directory);
        try {
            environment.mounts().requireMounted(directory.path());
            File place = directory.path().toFile();
            long totalBytes = place.getTotalSpace();
            if (totalBytes > 0) {
                return new LogDirState(
                        directory.path(), totalBytes, place.getUsableSpace(), Optional.empty(), cordoned);
            }
            // Reads the mount table, and throws with the cause if the directory is unavailable.
            FileStore store = Files.getFileStore(directory.path());
            return new LogDirState(
                    directory.path(), store.getTotalSpace(), store.getUsableSpace(), Optional.empty(), cordoned);
        } catch (IOException unavailable) {
            return new LogDirState(
                    directory.path(), -1, -1, Optional.of(FileErrorMessages.describe(unavailable)), cordoned);
        }
    }

    /** Writes the checkpoints unless no log has changed since the last time. Called by a timer. */
    public void checkpointIfStale() throws IOException {
        checkpointer.checkpointIfStale();
    }

    /** Writes the checkpoints of every directory. */
    public void checkpoint() throws IOException {
        checkpointer.checkpoint();
    }

    private void checkpointDirectory(Path path) throws IOException {
        checkpointer.checkpointDirectory(directoryAt(path));
    }

    /**
     * Checkpoints early if much data was flushed since the last checkpoint, to keep crash recovery short. Called by a
     * timer.
     */
    public void checkpointLargeBacklog() throws IOException {
        if (environment.backlog().isLarge()) {
            checkpoint();
        }
    }

    /** Ends the delay of the matching files that await deletion. */
    public void expediteDeletions(Predicate<Path> matches) {
        environment.deletions().expedite(matches);
    }

    /** Returns the files and directories that await deletion. */
    public Set<Path> pendingDeletions() {
        return environment.deletions().pending();
    }

    /** Removes renamed segments and directories whose delay has passed; called by a timer. */
    public void deleteExpiredFiles() {
        environment.deletions().drain(environment.background()::pacerFor);
        environment.setAside().refresh();
    }

    /** Flushes every log, writes checkpoints and the clean-shutdown markers, releases the locks. */
    @Override
    public void close() throws IOException {
        try {
            new LogShutdown(environment, online, checkpointer).close(logs, closedCount::incrementAndGet);
        } finally {
            disposal.kept().releaseAll();
        }
    }

    /** Returns the progress of {@link #close}. */
    public int closedCount() {
        return closedCount.get();
    }

    /**
     * One directory of {@code log.dirs}. Immutable.
     *
     * @param offlineReason why it is not usable; empty while it is online
     */
    public record LogDirState(
            Path path, long totalBytes, long usableBytes, Optional<String> offlineReason, boolean cordoned) {
        /** Describes a directory that is not cordoned. */
        public LogDirState(Path path, long totalBytes, long usableBytes, Optional<String> offlineReason) {
            this(path, totalBytes, usableBytes, offlineReason, false);
        }
    }
}
