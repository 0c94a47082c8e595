package io.millrace.server.offline;

import io.millrace.cli.storage.LogDirRepairs;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.log.backup.BackupLocations;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.RecoveredLogs;
import io.millrace.log.directory.StorageException;
import io.millrace.log.file.SetAsideLog;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.topic.TopicNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes that only an operator may decide on. Stateless. */
public final class OfflineRepairs implements LogDirRepairs {
    @Override
    public Repair resetMetadata(Path directory) throws IOException {
        BackupLocations.requireNoBackup(directory);
        DirectoryScan scan = DirectoryScan.of(directory);
        if (!scan.usedByMillrace() && !scan.hasLogs()) {
            throw new StorageException(
                    scan.path() + " is not a log directory that a broker has used. Specify one that has survived.");
        }
        DirectoryContents.requireUnused(List.of(scan.path()));
        // A broker that has waited for its cluster leaves an empty log.
        if (scan.hasMetadataLog() && !FileMetadataLog.read(scan.path(), true).isEmpty()) {
            throw new StorageException(scan.path() + " contains the metadata log, so there is no loss to accept.");
        }
        return new Repair(
                List.of(
                        "Unless another of its directories has the metadata log, the broker of " + scan.path()
                                + " will start with new metadata.",
                        "Topic configs, users, ACLs, quotas and the index of tiered storage are lost. No log is deleted.",
                        "The new metadata is finalized as in a new installation, so only versions that support feature level "
                                + ChangeKind.HIGHEST + " can open it.",
                        "A standalone broker imports its logs as topics that retain all records. Partitions whose logs are lost start empty.",
                        "A cluster bootstraps without topics, once this command has run for each of its brokers that has data."),
                scan::acceptMetadataLoss);
    }

    @Override
    public Repair recover(List<Path> paths, String topic, Path primary) throws IOException {
        List<SetAsideLog> logs = new ArrayList<>();
        for (Path path : paths.stream()
                .map(given -> given.toAbsolutePath().normalize())
                .distinct()
                .toList()) {
            logs.add(requireRecords(path));
        }
        List<Path> directories = Stream.concat(
                        Stream.of(primary), logs.stream().map(log -> FileReplacement.directoryOf(log.directory())))
                .toList();
        for (Path directory : directories) {
            BackupLocations.requireNoBackup(directory);
        }
        DirectoryContents.requireUnused(directories);
        DirectoryScan scan = DirectoryScan.of(primary);
        if (!scan.hasMetadataLog() || scan.identity().isEmpty()) {
            throw new StorageException(
                    scan.path() + " has no metadata log. Set --data to the broker's log directory that contains "
                            + PrimaryLogDirectory.METADATA_LOG + ".");
        }
        int nodeId = scan.identity().get().nodeId();
        ClusterImage image = FileMetadataLog.read(primary, true).state().image();
        DirectoryContents.inspect(directories, nodeId);
        requireFreeName(
                topic,
                image,
                Stream.concat(
                                directories.stream(),
                                RegisteredDirectories.of(image, nodeId).pathsById().values().stream()
                                        .map(Path::of))
                        .toList());
        List<String> plan = new ArrayList<>(List.of("The next start of broker " + nodeId + " will create the topic "
                + topic + ", with one replica and unlimited retention:"));
        for (SetAsideLog log : logs) {
            plan.add("  %s-%s: %s of %s, from %s"
                    .formatted(
                            topic,
                            logs.indexOf(log),
                            DisplayFormat.bytes((double) log.sizeBytes()),
                            log.topicPartition(),
                            log.directory()));
        }
        return new Repair(plan, () -> {
            TopicId id = TopicId.random(new SecureRandom());
            for (SetAsideLog log : logs) {
                RecoveredLogs.rename(log, new TopicPartition(topic, logs.indexOf(log)), id);
            }
        });
    }

    private static SetAsideLog requireRecords(Path path) throws IOException {
        SetAsideLog log = SetAsideLog.read(path)
                .orElseThrow(() -> new StorageException(
                        path + " is not a log that was set aside. 'millrace inspect' lists those."));
        if (log.sizeBytes() == 0) {
            throw new StorageException(path + " has no segment with records, so there is nothing to recover.");
        }
        return log;
    }

    private static void requireFreeName(String topic, ClusterImage image, List<Path> directories)
            throws StorageException {
        Optional<String> invalid = TopicNames.validationError(topic);
        if (invalid.isPresent()) {
            throw new StorageException(invalid.get());
        }
        boolean taken = InternalTopics.contains(topic)
                || image.topicsAndViews()
                        .anyMatch(other -> TopicNames.metricName(other.name()).equals(TopicNames.metricName(topic)))
                || directories.stream()
                        .anyMatch(
                                directory -> Files.exists(directory.resolve(new TopicPartition(topic, 0).toString())));
        if (taken) {
            throw new StorageException("The topic name " + topic + " is in use. Choose another one with --as.");
        }
    }
}
