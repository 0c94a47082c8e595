package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PortableFiles;
import io.millrace.log.LogEnvironment;
import io.millrace.log.file.DeletionQueue;
import io.millrace.log.file.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes logs that could not be opened at startup, which would otherwise block their names. Thread-safe because the map is. */
public final class UnreadableLogs {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadableLogs.class);

    private final Map<TopicPartition, LogDirectory> directories;
    private final LogEnvironment environment;

    UnreadableLogs(Map<TopicPartition, LogDirectory> directories, LogEnvironment environment) {
        this.directories = directories;
        this.environment = environment;
    }

    public List<TopicPartition> names() {
        return List.copyOf(directories.keySet());
    }

    /** Durably deletes the unreadable log of this name, if there is one and its topic ID is known to be obsolete. */
    public void deleteIf(TopicPartition name, Predicate<TopicId> obsolete) throws IOException {
        LogDirectory directory = directories.get(name);
        if (directory == null) {
            return;
        }
        Path path = directory.path().resolve(name.toString());
        Optional<TopicId> id = topicIdOf(path).filter(obsolete);
        if (id.isPresent()) {
            Path renamed = path.resolveSibling(LogDirectory.deletedName(name, id.get()));
            DeletionQueue.removeTree(renamed);
            PortableFiles.move(path, renamed, StandardCopyOption.ATOMIC_MOVE);
            directories.remove(name);
            environment.checkpoints().markStale();
            environment.deletions().cancelUnder(path);
            environment.deletions().add(renamed, 0);
            FileReplacement.fsync(directory.path());
            LOG.info("Removed the unreadable log {}, which was deleted or reassigned", path);
        }
    }

    private static Optional<TopicId> topicIdOf(Path path) {
        try {
            return PartitionMetadataFile.read(path);
        } catch (IOException failed) {
            LOG.warn("Keeping {}, whose topic ID cannot be read: {}", path, failed.toString());
            return Optional.empty();
        }
    }
}
