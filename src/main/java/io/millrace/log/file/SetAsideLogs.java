package io.millrace.log.file;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets logs aside, and tracks them until an operator removes or restores them. Bounded by the directories on disk. Thread-safe because
 * the map is concurrent, and one thread at a time handles a partition.
 */
public final class SetAsideLogs {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideLogs.class);

    private static final int MAX_NAME_LENGTH = 255;

    private final Clock clock;
    private final OpenFiles files;
    private final ConcurrentNavigableMap<Path, SetAsideLog> known = new ConcurrentSkipListMap<>();

    public SetAsideLogs(Clock clock, OpenFiles files) {
        this.clock = clock;
        this.files = files;
    }

    /** Finds the logs that earlier processes have set aside in a log directory. */
    public void load(Path logDirectory) throws IOException {
        SetAsideLog.list(logDirectory).forEach(log -> known.put(log.directory(), log));
    }

    /** Returns the logs in the order of their paths, without disk access. */
    public List<SetAsideLog> all() {
        return List.copyOf(known.values());
    }

    /** Forgets the logs whose directories an operator has removed. */
    public void refresh() {
        known.keySet().removeIf(Files::notExists);
    }

    /**
     * Durably renames the directory of a closed log, so that it is never loaded again.
     *
     * @param reason a clause that follows "because"
     */
    public SetAsideLog add(Path directory, TopicPartition name, TopicId topicId, long logStartOffset, String reason)
            throws IOException {
        Path target = unusedName(directory, name);
        files.renameDirectory(directory, target);
        FileReplacement.fsync(FileReplacement.directoryOf(target));
        return record(new SetAsideLog(target, name, topicId, logStartOffset, clock.nowMs(), reason));
    }

    /** Moves or copies files into a directory. */
    public interface Content {
        void writeTo(Path directory) throws IOException;
    }

    /**
     * Sets aside a part of a log, whose directory stays in use.
     *
     * @param content must make its files durable
     */
    public SetAsideLog addPart(Path directory, TopicPartition name, String reason, Content content) throws IOException {
        TopicId topicId = PartitionMetadataFile.read(directory).orElse(TopicId.ZERO);
        Path target = Files.createDirectory(unusedName(directory, name));
        try {
            FileReplacement.fsync(FileReplacement.directoryOf(target));
            content.writeTo(target);
        } catch (IOException failed) {
            RecordDestruction.deleteAfterFailure(target, failed);
            throw failed;
        }
        return record(new SetAsideLog(target, name, topicId, 0, clock.nowMs(), reason));
    }

    /** Creates an empty directory for records that belong to no log, and returns it. The caller must make its files durable. */
    public Path create(Path logDirectory, TopicPartition name, TopicId topicId, String reason) throws IOException {
        Path target = Files.createDirectory(unusedName(logDirectory.resolve(name.toString()), name));
        FileReplacement.fsync(logDirectory);
        PartitionMetadataFile.write(target, topicId);
        return record(new SetAsideLog(target, name, topicId, 0, clock.nowMs(), reason))
                .directory();
    }

    /** Durably deletes a log that was set aside. The rename comes first, so that a crash leaves no records without their topic ID. */
    public void erase(Path directory, DestructionReason reason) throws IOException {
        String name = directory.getFileName().toString();
        Path marked =
                directory.resolveSibling(name.substring(name.length() < MAX_NAME_LENGTH ? 0 : 1, name.lastIndexOf('-'))
                        + LogFiles.DELETED_DIRECTORY);
        if (Files.exists(directory)) {
            RecordDestruction.delete(marked, DestructionReason.MARKED);
            RecordDestruction.mark(directory, reason, () -> FileReplacement.move(directory, marked));
            RecordDestruction.delete(marked, DestructionReason.MARKED);
        }
        known.remove(directory);
    }

    private static Path unusedName(Path sibling, TopicPartition name) {
        for (int copy = 1; ; copy++) {
            Path path = sibling.resolveSibling(
                    LogFiles.directoryName(name, Integer.toString(copy), LogFiles.STRAY_DIRECTORY));
            if (!Files.exists(path)) {
                return path;
            }
        }
    }

    /** The records are safe without the note, so a full disk does not fail the operation. */
    private SetAsideLog record(SetAsideLog log) {
        known.put(log.directory(), log);
        LOG.warn(
                "{}: set records aside in {}, because {}. If their topic was purged, they are deleted next. Otherwise they stay there until an operator removes or restores them",
                log.topicPartition(),
                log.directory(),
                log.reason());
        try {
            log.writeNote();
        } catch (IOException failed) {
            LOG.warn("Cannot write the note in {}: {}", log.directory(), failed.toString());
        }
        return log;
    }
}
