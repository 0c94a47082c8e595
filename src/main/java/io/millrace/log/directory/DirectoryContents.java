package io.millrace.log.directory;

import io.millrace.log.file.CheckpointFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The identity and shutdown state of the log directories, read without locking or modifying them. A broker reports
 * these when it joins a cluster, before it opens the directories. Immutable.
 *
 * @param clusterId empty if no directory was ever used
 * @param stoppedCleanly whether every used directory has a clean-shutdown marker
 */
public record DirectoryContents(Optional<String> clusterId, boolean stoppedCleanly) {
    /**
     * Inspects the directories of {@code log.dirs}. Unreadable ones are skipped and handled when they are opened.
     *
     * @throws StorageException if a directory holds another broker's data, or two belong to different clusters
     */
    public static DirectoryContents inspect(List<Path> paths, int nodeId) throws StorageException {
        List<Path> used = new ArrayList<>();
        Optional<String> clusterId = Optional.empty();
        for (Path path : paths) {
            Optional<MetaProperties> found = read(path);
            if (found.isPresent()) {
                clusterId = Optional.of(NodeIdentity.check(path, found.get(), clusterId, nodeId));
                used.add(path);
            }
        }
        return new DirectoryContents(clusterId, used.stream().allMatch(DirectoryContents::isMarkedClean));
    }

    /**
     * Checks that no process holds the lock of a previously used log directory. The locks are released on return.
     *
     * @throws StorageException if a directory is in use
     */
    public static void requireUnused(List<Path> paths) throws IOException {
        for (Path path : paths) {
            if (LogDirectory.isLocked(path)) {
                throw LogDirectory.inUseError(path);
            }
        }
    }

    private static Optional<MetaProperties> read(Path path) throws StorageException {
        try {
            return MetaProperties.read(path);
        } catch (CheckpointFile.MalformedException damaged) {
            throw NodeIdentity.unreadableError(path, damaged);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isMarkedClean(Path path) {
        return Files.exists(path.resolve(LogDirectory.CLEAN_SHUTDOWN_FILE));
    }
}
