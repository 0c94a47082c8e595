package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.Mounts;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.DiskSpaceReserve;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.recovery.LogLoader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One directory of {@code log.dirs} that this process has locked, with its identity, partition directories, checkpoints
 * and clean-shutdown marker.
 *
 * <p>Confined to its {@link LogManager}, which lets one thread at a time write checkpoints.
 */
public final class LogDirectory implements AutoCloseable {
    static final String KAFKA_METADATA_LOG = "__cluster_metadata-0";
    static final String LOCK_FILE = ".lock";
    static final String CLEAN_SHUTDOWN_FILE = ".kafka_cleanshutdown";
    private static final String CLEAN_SHUTDOWN_TEXT = "{\"version\":0,\"brokerEpoch\":-1}";

    private static final Pattern PARTITION_NAME = Pattern.compile("(\\S+)-(\\d{1,10})");
    private static final Pattern DELETED_NAME = Pattern.compile("\\S+-\\d+\\.\\S+" + LogFiles.DELETED_DIRECTORY);
    private static final Pattern FUTURE_NAME = Pattern.compile("\\S+-\\d+\\.\\S+" + LogFiles.FUTURE_DIRECTORY);

    private final Path path;
    private final FileChannel lockChannel;
    private final FileLock lock;
    private final boolean stoppedCleanly;
    private final DirectoryCheckpoints initialCheckpoints;
    /** The current content of the checkpoint files, used to skip unchanged writes. */
    private volatile DirectoryCheckpoints written;
    /** Whether a write has failed, so that the files may differ from {@link #written}. */
    private volatile boolean checkpointFailed;

    private volatile Predicate<Path> needsRecovery = log -> false;

    /** The deleted logs that a power failure could bring back. */
    private final Set<TopicPartition> unsyncedDeletions = ConcurrentHashMap.newKeySet();

    /** The number of partitions in this directory, used to place new ones. */
    private final AtomicInteger partitionCount = new AtomicInteger();

    private LogDirectory(
            Path path,
            FileChannel lockChannel,
            FileLock lock,
            boolean stoppedCleanly,
            DirectoryCheckpoints initialCheckpoints) {
        this.path = path;
        this.lockChannel = lockChannel;
        this.lock = lock;
        this.stoppedCleanly = stoppedCleanly;
        this.initialCheckpoints = initialCheckpoints;
        this.written = initialCheckpoints;
    }

    /**
     * Locks the directory, creating it if necessary, and reads its state. Deletes the clean-shutdown marker, which only
     * a clean shutdown recreates.
     *
     * @throws StorageException if another process holds the lock
     * @throws IOException if the directory is unusable
     */
    static LogDirectory open(Path path) throws IOException {
        Files.createDirectories(path);
        FileChannel channel =
                FileChannel.open(path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = tryLock(channel);
            if (lock == null) {
                throw inUseError(path);
            }
            Path marker = path.resolve(CLEAN_SHUTDOWN_FILE);
            // A copy that was made in several passes can have the marker of an earlier shutdown.
            boolean clean = Files.deleteIfExists(marker) && !MetaPropertiesWalMarker.isMarked(path);
            FileReplacement.fsync(path);
            return new LogDirectory(path, channel, lock, clean, DirectoryCheckpoints.read(path));
        } catch (IOException | RuntimeException failed) {
            channel.close();
            throw failed;
        }
    }

    static StorageException inUseError(Path path) {
        return new StorageException("Another process is using the log directory " + path.toAbsolutePath()
                + ". Stop that process, or set log.dirs to a different directory.");
    }

    /** Returns whether another process holds the directory's lock. Does not create the directory. */
    static boolean isLocked(Path path) throws IOException {
        Path file = path.resolve(LOCK_FILE);
        if (!Files.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = tryLock(channel)) {
            return lock == null;
        }
    }

    static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException sameProcess) {
            return null;
        }
    }

    Path path() {
        return path;
    }

    boolean contains(PartitionLog log) {
        return path.equals(log.directory().getParent());
    }

    AtomicInteger partitionCount() {
        return partitionCount;
    }

    /** File I/O in one directory. */
    interface Task {
        void run(LogDirectory directory) throws IOException;
    }

    /** Runs a task in every directory before it throws the first failure, so that one failed disk does not affect the others. */
    static void forEach(List<LogDirectory> directories, Task task) throws IOException {
        IOException first = null;
        for (LogDirectory directory : directories) {
            try {
                task.run(directory);
            } catch (IOException failed) {
                if (first == null) {
                    first = failed;
                } else {
                    first.addSuppressed(failed);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    void onDeleted(TopicPartition partition) {
        unsyncedDeletions.add(partition);
    }

    void fsyncDeletions() throws IOException {
        Set<TopicPartition> deleted = Set.copyOf(unsyncedDeletions);
        if (!deleted.isEmpty()) {
            FileReplacement.fsync(path);
            unsyncedDeletions.removeAll(deleted);
        }
    }

    /** Ensures that a deleted log cannot reappear next to a new log of the same name. */
    void fsyncDeletionOf(TopicPartition partition) throws IOException {
        if (unsyncedDeletions.contains(partition)) {
            fsyncDeletions();
        }
    }

    boolean stoppedCleanly() {
        return stoppedCleanly;
    }

    /** Selects the logs, by their paths, that need crash recovery even after a clean shutdown. */
    void requireRecoveryOf(Predicate<Path> logs) {
        needsRecovery = logs;
    }

    LogLoader.Checkpoints checkpointsOf(TopicPartition topicPartition) {
        boolean clean = stoppedCleanly && !needsRecovery.test(path.resolve(topicPartition.toString()));
        return initialCheckpoints.of(topicPartition, clean, path);
    }

    /** Returns the checkpoints as they were when the directory was opened. */
    DirectoryCheckpoints initialCheckpoints() {
        return initialCheckpoints;
    }

    Optional<MetaProperties> readIdentity() throws IOException {
        return MetaProperties.read(path);
    }

    /**
     * Removes partition directories whose creation was interrupted by a crash. They hold nothing, not even a topic ID.
     * An existing topic recreates them, and a deleted topic must not be resurrected by them.
     */
    void removeIncomplete() throws IOException {
        for (Path child : directories()) {
            if (parse(child.getFileName().toString()).isPresent() && isIncomplete(child)) {
                RecordDestruction.delete(child, DestructionReason.NO_RECORDS);
            }
        }
    }

    static boolean isIncomplete(Path partition) throws IOException {
        if (Files.exists(partition.resolve(PartitionMetadataFile.FILE_NAME))) {
            return false;
        }
        try (Stream<Path> files = Files.list(partition)) {
            return files.allMatch(file -> file.getFileName().toString().startsWith(PartitionMetadataFile.FILE_NAME));
        }
    }

    /** The partitions' directories, by partition. */
    Map<TopicPartition, Path> partitions() throws IOException {
        Map<TopicPartition, Path> found = new HashMap<>();
        for (Path child : directories()) {
            Optional<TopicPartition> partition = parse(child.getFileName().toString());
            if (partition.isPresent() && !isKafkaMetadataLog(child)) {
                found.put(partition.get(), child);
            }
        }
        return found;
    }

    /**
     * Returns whether this is the metadata log of an adopted Kafka directory, which must never be loaded, repaired or
     * written.
     */
    public static boolean isKafkaMetadataLog(Path partition) throws IOException {
        return partition.getFileName().toString().equals(KAFKA_METADATA_LOG)
                && PartitionMetadataFile.read(partition)
                        .orElse(TopicId.METADATA_RESERVED)
                        .equals(TopicId.METADATA_RESERVED);
    }

    /** Returns the directories that are marked for deletion. */
    List<Path> leftovers() throws IOException {
        return directories(DELETED_NAME.asMatchPredicate().and(name -> !name.endsWith(LogFiles.KEPT_DIRECTORY)));
    }

    /** Returns the directories of future replicas that were in progress when the broker stopped. */
    List<Path> futures() throws IOException {
        return directories(FUTURE_NAME.asMatchPredicate());
    }

    private List<Path> directories() throws IOException {
        return directories(name -> true);
    }

    private List<Path> directories(Predicate<String> named) throws IOException {
        try (Stream<Path> children = Files.list(path)) {
            return children.filter(child -> named.test(child.getFileName().toString()))
                    .filter(Files::isDirectory)
                    .toList();
        }
    }

    private static boolean isLeftover(String name) {
        return DELETED_NAME.matcher(name).matches() || FUTURE_NAME.matcher(name).matches();
    }

    /** Parses a directory name. Returns empty if it is not a partition directory. */
    public static Optional<TopicPartition> parse(String name) {
        Matcher matcher = PARTITION_NAME.matcher(name);
        if (!matcher.matches() || isLeftover(name)) {
            return Optional.empty();
        }
        long partition = Long.parseLong(matcher.group(2));
        return partition > Integer.MAX_VALUE
                ? Optional.empty()
                : Optional.of(new TopicPartition(matcher.group(1), (int) partition));
    }

    /**
     * Returns whether a checkpoint file still has an entry for the partition, which matters when the partition is
     * recreated.
     */
    boolean hasCheckpointEntry(TopicPartition topicPartition) {
        return checkpointFailed || written.contains(topicPartition);
    }

    /** Returns the directory name for a deleted partition, within the file name length limit. */
    static String deletedName(TopicPartition topicPartition, TopicId topicId) {
        return LogFiles.directoryName(topicPartition, topicId.toString(), LogFiles.DELETED_DIRECTORY);
    }

    /** Returns the directory name for a future replica, within the file name length limit. */
    static String futureName(TopicPartition topicPartition, String uniqueId) {
        return LogFiles.directoryName(topicPartition, uniqueId, LogFiles.FUTURE_DIRECTORY);
    }

    /**
     * Writes the checkpoints that changed since they were last written.
     *
     * @param logs the logs in this directory, which are notified of their checkpointed offsets
     */
    void checkpoint(DirectoryCheckpoints marks, Collection<PartitionLog> logs, Mounts mounts) throws IOException {
        try {
            if (checkpointFailed || marks.differsFrom(written)) {
                mounts.requireMounted(path);
                marks.write(path, written, checkpointFailed);
            }
        } catch (IOException failed) {
            checkpointFailed = true;
            throw failed;
        }
        written = marks;
        checkpointFailed = false;
        logs.forEach(log -> log.onLogStartCheckpointed(marks.logStartOffset(log.topicPartition())));
    }

    /** Checkpoints the log start offsets of this directory's logs, if any has changed. */
    void checkpointLogStarts(Collection<PartitionLog> logs, Mounts mounts) throws IOException {
        DirectoryCheckpoints marks = written.withLogStartsOf(logs);
        DiskSpaceReserve.runWithReserve(
                path, () -> checkpoint(marks, logs, mounts)); // Deleted records free disk space only after this.
    }

    /** Writes the clean-shutdown marker, which tells the next startup that every log is intact and durable. */
    void markClean() throws IOException {
        Path marker = path.resolve(CLEAN_SHUTDOWN_FILE);
        Files.write(marker, CLEAN_SHUTDOWN_TEXT.getBytes(StandardCharsets.UTF_8));
        FileReplacement.fsync(marker);
        FileReplacement.fsync(path);
    }

    /** Releases the directory lock. */
    @Override
    public void close() throws IOException {
        lock.release();
        lockChannel.close();
    }
}
