package io.millrace.log.directory;

import io.millrace.common.TopicPartition;
import io.millrace.log.file.CheckpointFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code cleaner-offset-checkpoint} file, which stores the first dirty offset of each log in a directory. Losing it
 * only causes clean data to be compacted again.
 *
 * <p>Confined to the thread that cleans the directory's logs.
 */
public final class CleanerCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(CleanerCheckpoint.class);

    private final Path file;
    private final Map<TopicPartition, Long> offsets;

    private CleanerCheckpoint(Path file, Map<TopicPartition, Long> offsets) {
        this.file = file;
        this.offsets = offsets;
    }

    /** Reads the file in {@code logDirectory}. A missing or corrupt file is treated as empty. */
    public static CleanerCheckpoint load(Path logDirectory) throws IOException {
        Path file = logDirectory.resolve(CheckpointFile.CLEANER_OFFSET);
        if (Files.exists(file) && Files.size(file) == 0) { // Left by a Kafka broker that has compacted nothing.
            return new CleanerCheckpoint(file, new HashMap<>());
        }
        try {
            return new CleanerCheckpoint(file, new HashMap<>(CheckpointFile.readOffsets(file)));
        } catch (CheckpointFile.MalformedException damaged) {
            LOG.warn(
                    "Ignoring the corrupt cleaner checkpoint and compacting all logs from the beginning: {}",
                    damaged.getMessage());
            return new CleanerCheckpoint(file, new HashMap<>());
        }
    }

    /** First offset that has not been compacted. */
    public OptionalLong firstDirtyOffset(TopicPartition partition) {
        Long offset = offsets.get(partition);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Returns a copy of the set of partitions that have been compacted. */
    Set<TopicPartition> partitions() {
        return Set.copyOf(offsets.keySet());
    }

    /** Durably records that everything before {@code firstDirtyOffset} is compacted. */
    public void advance(TopicPartition partition, long firstDirtyOffset) throws IOException {
        offsets.put(partition, firstDirtyOffset);
        CheckpointFile.writeOffsets(file, offsets);
    }

    /** Removes the entries of all other logs, which were deleted or moved, or are no longer compacted. */
    public void retain(Set<TopicPartition> partitions) throws IOException {
        if (offsets.keySet().retainAll(partitions)) {
            CheckpointFile.writeOffsets(file, offsets);
        }
    }
}
