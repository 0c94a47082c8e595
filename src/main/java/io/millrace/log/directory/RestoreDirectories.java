package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FreeSpace;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The log directories of a broker that has never run, while logs are restored into them. Confined to one thread. */
public final class RestoreDirectories implements AutoCloseable {
    /** Marker file that exists until the restore completes. A running restore locks it, and one that finds it unlocked starts over. */
    private static final String UNFINISHED = "millrace-restore.unfinished";

    /**
     * Entries that do not make a directory non-empty. File systems create the first, and the others are hidden files
     * that survive {@code rm *}.
     */
    private static final Set<String> IGNORED_ENTRIES =
            Set.of("lost+found", LogDirectory.LOCK_FILE, LogDirectory.CLEAN_SHUTDOWN_FILE);

    private final List<Path> paths;
    private final Set<Path> created = new HashSet<>();

    /** The locked marker of each directory that this restore has begun and not ended. */
    private final Map<Path, FileChannel> markers = new HashMap<>();

    public RestoreDirectories(List<Path> paths) {
        this.paths = List.copyOf(paths);
    }

    /**
     * Checks that no broker has used the directories.
     *
     * @throws StorageException if a directory is not empty
     */
    public void requireEmpty() throws IOException {
        for (Path path : paths) {
            if (Files.exists(path) && !Files.exists(path.resolve(UNFINISHED)) && !isEmpty(path)) {
                throw new StorageException(path.toAbsolutePath()
                        + " is not empty, but a restore requires empty directories. Move its contents elsewhere, or set"
                        + " log.dirs to different directories.");
            }
        }
    }

    /**
     * Prevents a broker from starting fresh in directories that were meant to receive a lost broker's records.
     *
     * @throws StorageException if a restore was interrupted
     */
    public static void requireFinished(List<Path> paths) throws StorageException {
        for (Path path : paths) {
            if (Files.exists(path.resolve(UNFINISHED))) {
                throw new StorageException("A restore into " + path.toAbsolutePath()
                        + " did not complete. Run 'millrace restore' again with the same settings, or empty the"
                        + " directory to start without the restored data.");
            }
        }
    }

    /** Returns the space that {@link #begin} will free in a directory. */
    static long unfinishedBytes(Path path) throws IOException {
        return Files.exists(path.resolve(UNFINISHED)) ? FreeSpace.occupiedBytes(path) : 0;
    }

    private static boolean isEmpty(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(
                    file -> IGNORED_ENTRIES.contains(file.getFileName().toString()));
        }
    }

    /** Marks the directories, and removes what an unfinished restore has left, which may have read a different backup. */
    public void begin() throws IOException {
        for (Path path : paths) {
            if (Files.notExists(path)) {
                created.add(Files.createDirectories(path));
            }
            mark(path);
            Files.deleteIfExists(path.resolve(LogDirectory.CLEAN_SHUTDOWN_FILE));
            FileReplacement.fsync(path);
            clear(path);
        }
    }

    /** A second restore would remove files of the first, which would then complete without them. */
    private void mark(Path path) throws IOException {
        FileChannel marker =
                FileChannel.open(path.resolve(UNFINISHED), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (LogDirectory.tryLock(marker) == null) {
                throw new StorageException("Another restore into " + path.toAbsolutePath()
                        + " is running. Wait until it has finished, or stop it.");
            }
        } catch (IOException failed) {
            marker.close();
            throw failed;
        }
        markers.put(path, marker);
    }

    private void unmark(Path path) throws IOException {
        Files.delete(path.resolve(UNFINISHED));
        Objects.requireNonNull(markers.remove(path)).close();
    }

    private static void clear(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            for (Path left : files.toList()) {
                if (!left.endsWith(UNFINISHED)
                        && !IGNORED_ENTRIES.contains(left.getFileName().toString())) {
                    RecordDestruction.delete(left, new DestructionReason.WorkingCopy("unfinished restore"));
                }
            }
        }
    }

    /** Undoes a restore that has failed. */
    public void abort() throws IOException {
        for (Path path : paths) {
            if (markers.containsKey(path)) {
                clear(path);
                unmark(path);
            }
            if (created.contains(path)) {
                Files.delete(path);
            }
        }
    }

    /** Creates a partition directory to receive segments. */
    public Path add(RestoreLayout layout, String name, TopicId topicId) throws IOException {
        Path directory = Files.createDirectories(layout.homeOf(name).resolve(name));
        PartitionMetadataFile.write(directory, topicId);
        return directory;
    }

    /** Completes the restore by writing the cluster ID and node ID. */
    public void finish(String clusterId, int nodeId) throws IOException {
        SecureRandom random = new SecureRandom();
        for (Path path : paths) {
            new MetaProperties(clusterId, nodeId, TopicId.random(random).toString()).write(path);
            unmark(path);
            FileReplacement.fsync(path);
        }
    }

    /** Lets another restore start over in the directories that are still marked. */
    @Override
    public void close() throws IOException {
        for (FileChannel marker : markers.values()) {
            marker.close();
        }
        markers.clear();
    }
}
