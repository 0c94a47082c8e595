package io.millrace.feature.backup.restore;

import io.millrace.common.TopicPartition;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.FrozenLog;
import io.millrace.log.backup.Manifest;
import io.millrace.log.file.CheckpointFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The logs of a backup, or of the directories that it was restored to. Confined to one thread. */
public final class RestoredLogs {
    private final Map<TopicPartition, Long> startOffsets = new HashMap<>();
    private final Map<String, List<Expired.Segment>> segments = new HashMap<>();

    private RestoredLogs() {}

    public static RestoredLogs of(BackupDirectory backup, Manifest manifest) throws IOException {
        RestoredLogs logs = new RestoredLogs();
        for (Manifest.Entry entry : manifest.files()) {
            logs.add(entry.name().split("/", 2)[0], backup.locate(entry.name()), entry.sizeBytes());
        }
        return logs;
    }

    static RestoredLogs of(List<Path> logDirs) throws IOException {
        RestoredLogs logs = new RestoredLogs();
        for (Path root : logDirs) {
            for (Path child : children(root)) {
                for (Path file : Files.isDirectory(child) ? children(child) : List.of(child)) {
                    logs.add(child.getFileName().toString(), file, file.toFile().length());
                }
            }
        }
        return logs;
    }

    private void add(String topLevelName, Path file, long sizeBytes) throws IOException {
        if (BackupDirectory.isSegment(file)) {
            segments.computeIfAbsent(topLevelName, first -> new ArrayList<>())
                    .add(new Expired.Segment(file, sizeBytes));
        } else if (topLevelName.equals(CheckpointFile.LOG_START_OFFSET)) {
            startOffsets.putAll(FrozenLog.readStartOffsets(file));
        }
    }

    Expired.Log log(TopicPartition partition) {
        return new Expired.Log(
                startOffsets.getOrDefault(partition, 0L),
                segments.getOrDefault(partition.toString(), List.of()).stream()
                        .sorted(Comparator.comparing(segment -> segment.file().getFileName()))
                        .toList());
    }

    /** Leaves out a directory that is missing, or that belongs to the file system. */
    private static List<Path> children(Path directory) throws IOException {
        List<Path> children = new ArrayList<>();
        if (Files.isDirectory(directory) && Files.isReadable(directory)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory)) {
                found.forEach(children::add);
            }
        }
        return children;
    }
}
