package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.recovery.LogLoader;
import io.millrace.log.recovery.LogSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The logs of a directory, read without locking or modifying it. Immutable.
 *
 * @param unreadable the partitions that cannot be read, each with the reason
 * @param others the logs that are unreadable, kept or set aside
 * @param checkpointed tests whether a checkpoint file lists a partition
 */
public record StoredLogs(
        List<Log> readable,
        Map<TopicPartition, String> unreadable,
        List<LocalLog> others,
        List<KeptLogs.Entry> kept,
        Predicate<TopicPartition> checkpointed) {
    /**
     * One log.
     *
     * @param topicId {@link TopicId#ZERO} if it has none
     */
    public record Log(TopicPartition name, Path directory, TopicId topicId, LogSurvey survey) {}

    /** Omits the empty directories that a startup removes. */
    public static StoredLogs in(DirectoryScan scan, Function<String, TopicConfig> topicConfigs) throws IOException {
        DirectoryCheckpoints checkpoints = DirectoryCheckpoints.read(scan.path());
        boolean hasWal = scan.hasWal();
        List<Log> readable = new ArrayList<>();
        Map<TopicPartition, String> unreadable = new HashMap<>();
        List<KeptLogs.Entry> kept = KeptLogs.list(scan.path());
        List<LocalLog> others = new ArrayList<>();
        kept.forEach(entry -> others.add(entry.asLocalLog()));
        SetAsideLog.list(scan.path()).forEach(log -> others.add(LocalLog.of(log)));
        List<Path> children;
        try (Stream<Path> files = Files.list(scan.path())) {
            children = files.filter(Files::isDirectory).sorted().toList();
        }
        for (Path child : children) {
            TopicPartition name =
                    LogDirectory.parse(child.getFileName().toString()).orElse(null);
            try {
                if (name != null && !LogDirectory.isKafkaMetadataLog(child) && !LogDirectory.isIncomplete(child)) {
                    LogLoader.Checkpoints marks = checkpoints.of(name, scan.stoppedCleanly(), scan.path());
                    readable.add(new Log(
                            name,
                            child,
                            PartitionMetadataFile.read(child).orElse(TopicId.ZERO),
                            LogSurvey.of(child, name.partition(), topicConfigs.apply(name.topic()), marks, hasWal)));
                }
            } catch (IOException failed) {
                unreadable.put(Objects.requireNonNull(name), FileErrorMessages.describe(failed));
                others.add(new LocalLog(
                        name, child, PartitionMetadataFile.readIfValid(child), -1, LogLifecycle.State.UNREADABLE));
            }
        }
        return new StoredLogs(readable, unreadable, others, kept, checkpoints::contains);
    }
}
