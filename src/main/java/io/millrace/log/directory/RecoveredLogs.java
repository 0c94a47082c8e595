package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.wal.DetachedEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Turns a log that was set aside into a partition of a new topic. A marker file in its directory tells the next startup to create the
 * topic. Stateless.
 */
public final class RecoveredLogs {
    private static final String MARKER = "millrace.recovered";

    private RecoveredLogs() {}

    /** The broker must be stopped. The rename comes last, so that an interrupted call can be repeated. */
    public static void rename(SetAsideLog log, TopicPartition name, TopicId topicId) throws IOException {
        Path directory = log.directory();
        Path logDirectory = FileReplacement.directoryOf(directory);
        // The segments may have torn ends and lack their indexes, so the next startup must recover them.
        Files.deleteIfExists(logDirectory.resolve(LogDirectory.CLEAN_SHUTDOWN_FILE));
        Path starts = logDirectory.resolve(CheckpointFile.LOG_START_OFFSET);
        Map<TopicPartition, Long> offsets = new HashMap<>(CheckpointFile.readOffsets(starts));
        offsets.put(name, log.logStartOffset());
        CheckpointFile.writeOffsets(starts, offsets);
        FileReplacement.fsync(logDirectory);
        new OffsetGapMarker(directory).allowGaps();
        MissingRecordsMarker.delete(directory);
        PartitionMetadataFile.write(directory, topicId);
        Files.write(directory.resolve(MARKER), new byte[0]);
        FileReplacement.fsync(directory);
        FileReplacement.move(directory, logDirectory.resolve(name.toString()));
    }

    public static boolean awaitsTopic(Path partition) {
        return Files.exists(partition.resolve(MARKER));
    }

    /** Call once the topic is committed. */
    public static void complete(Path partition) throws IOException {
        Files.deleteIfExists(partition.resolve(SetAsideLog.NOTE_FILE));
        DetachedEntries.forgetPositions(partition);
        Files.deleteIfExists(partition.resolve(MARKER));
        FileReplacement.fsync(partition);
    }
}
