package io.millrace.log.directory;

import io.millrace.common.TopicPartition;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.DiskSpaceReserve;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.recovery.LogLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logs that hold the names of their partitions: those that are open, and those that could not be opened. Thread-safe because the
 * maps are concurrent, and one thread at a time handles a partition.
 */
final class NamedLogs {
    private final LogEnvironment environment;
    private final Map<TopicPartition, PartitionLog> logs;
    private final Map<TopicPartition, Unreadable> unreadable = new ConcurrentHashMap<>();

    /** @param postponed whether the log gets one more attempt, because its disk was full or failing, and recovery may have to write */
    private record Unreadable(LogDirectory directory, boolean postponed) {}

    NamedLogs(LogEnvironment environment, LoadedDirectories loaded) {
        this.environment = environment;
        this.logs = loaded.logs();
        loaded.unreadable()
                .forEach((name, directory) -> unreadable.put(
                        name, new Unreadable(directory, obstacle(directory).isPresent())));
    }

    Collection<PartitionLog> open() {
        return Collections.unmodifiableCollection(logs.values());
    }

    @Nullable
    PartitionLog open(TopicPartition name) {
        return logs.get(name);
    }

    Set<TopicPartition> unreadable() {
        return Collections.unmodifiableSet(unreadable.keySet());
    }

    List<TopicPartition> unreadableIn(LogDirectory directory) {
        return unreadable.entrySet().stream()
                .filter(log -> log.getValue().directory() == directory)
                .map(Map.Entry::getKey)
                .toList();
    }

    Stream<LocalLog> all() {
        return Stream.concat(logs.keySet().stream(), unreadable.keySet().stream())
                .distinct()
                .flatMap(name -> find(name).stream());
    }

    Optional<LocalLog> find(TopicPartition name) {
        PartitionLog log = logs.get(name);
        if (log != null) {
            return Optional.of(new LocalLog(
                    name, log.directory(), log.topicId(), log.latestLeaderEpoch(), LogLifecycle.State.OPEN));
        }
        return Optional.ofNullable(unreadable.get(name))
                .map(found -> found.directory().path().resolve(name.toString()))
                .map(path -> new LocalLog(
                        name, path, PartitionMetadataFile.readIfValid(path), -1, LogLifecycle.State.UNREADABLE));
    }

    void add(PartitionLog log) {
        logs.put(log.topicPartition(), log);
    }

    /** Returns the log if it was open. */
    @Nullable
    PartitionLog remove(TopicPartition name) {
        PartitionLog log = logs.remove(name);
        if (log == null) {
            unreadable.remove(name);
        }
        return log;
    }

    /** Returns the open log of a name, or null if the name is free. Fails if its log cannot be opened. */
    @Nullable
    PartitionLog load(TopicPartition name, TopicConfig config) throws IOException {
        Unreadable found = logs.containsKey(name) ? null : unreadable.get(name);
        if (found != null && found.postponed()) {
            loadPostponed(name, found.directory(), config);
        }
        PartitionLog log = logs.get(name);
        if (log == null && found != null) {
            throw new StorageException(
                    "The log of " + name + " in " + found.directory().path()
                            + " could not be opened at startup. See the broker log for the cause, then repair the partition"
                            + " and restart the broker.");
        }
        return log;
    }

    private void loadPostponed(TopicPartition partition, LogDirectory directory, TopicConfig config)
            throws IOException {
        Path path = directory.path().resolve(partition.toString());
        Optional<String> obstacle = obstacle(directory);
        if (obstacle.isPresent()) {
            throw new StorageException(
                    "The log in " + path + " could not be opened at startup. See the broker log for the cause."
                            + " It is tried again after a restart, or when its disk " + obstacle.get() + ".");
        }
        unreadable.put(partition, new Unreadable(directory, false)); // A load can read the whole log.
        if (!Files.isDirectory(path)) {
            return;
        }
        PartitionLog log = ParallelLogLoader.load(new LogLoader(environment), directory, partition, path, config);
        if (directory.initialCheckpoints().isAheadOf(log)
                || MissingRecordsMarker.read(path).orElse(Long.MAX_VALUE) < MissingRecordsMarker.NO_SEGMENTS
                || log.firstMissing().orElse(Long.MAX_VALUE) < log.logEnd().offset()) {
            log.closeWithoutFlush(); // It lacks durable records, which only a startup can record and report.
            return;
        }
        logs.put(partition, log);
        unreadable.remove(partition);
        directory.partitionCount().incrementAndGet();
    }

    /** Returns what the disk has to do before a recovery can succeed, or empty if it works. */
    private Optional<String> obstacle(LogDirectory directory) {
        if (DiskSpaceReserve.isLowOnSpace(directory.path())) {
            return Optional.of("has 10% or 4 GB free");
        }
        try {
            LogFiles.probe(environment.opener(), directory.path());
            FileReplacement.fsync(directory.path());
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of("accepts writes, which fail with " + failed);
        }
    }
}
