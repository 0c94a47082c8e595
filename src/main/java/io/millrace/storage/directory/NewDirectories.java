package io.millrace.storage.directory;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.storage.file.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The directories of a node that has not run yet, while logs from elsewhere are put there. Confined to one thread. */
public final class NewDirectories {
    /** There until everything is; who finds it begins again. */
    private static final String UNFINISHED = "millrace-restore.unfinished";

    /** File systems have one from the beginning; nodes leave the others to whoever deletes all that is not hidden. */
    private static final Set<String> WORTH_NOTHING =
            Set.of("lost+found", LogDirectory.LOCK_FILE, LogDirectory.CLEAN_SHUTDOWN_FILE);

    private final List<Path> paths;
    private int logs;

    public NewDirectories(List<Path> paths) {
        this.paths = List.copyOf(paths);
    }

    /**
     * Makes sure that no node has used them.
     *
     * @throws StorageException there is something in one of them
     */
    public void requireEmpty() throws IOException {
        for (Path path : paths) {
            if (Files.exists(path) && !Files.exists(path.resolve(UNFINISHED)) && !isEmpty(path)) {
                throw new StorageException(
                        path.toAbsolutePath()
                                + " is not empty: a restore needs new directories. Move away what is there, or name others with log.dirs.");
            }
        }
    }

    /**
     * Makes sure that a node does not begin anew in directories that were to get the records of a lost one.
     *
     * @throws StorageException a restore was broken off
     */
    public static void requireFinished(List<Path> paths) throws StorageException {
        for (Path path : paths) {
            if (Files.exists(path.resolve(UNFINISHED))) {
                throw new StorageException(
                        "A restore into " + path.toAbsolutePath()
                                + " was not finished: run 'millrace restore' again with the same settings. To begin without it, empty the directory.");
            }
        }
    }

    private static boolean isEmpty(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(
                    file -> WORTH_NOTHING.contains(file.getFileName().toString()));
        }
    }

    public void begin() throws IOException {
        for (Path path : paths) {
            Files.createDirectories(path);
            Files.deleteIfExists(path.resolve(LogDirectory.CLEAN_SHUTDOWN_FILE));
            Files.write(path.resolve(UNFINISHED), new byte[0]);
        }
    }

    /** Makes the directory of a partition in one of them, each in its turn; for segments, if there are any. */
    public Path add(TopicPartition partition, TopicId topicId) throws IOException {
        Path directory = Files.createDirectories(
                paths.get(logs++ % paths.size()).resolve(partition.topic() + "-" + partition.partition()));
        try (Stream<Path> files = Files.list(directory)) {
            for (Path left : files.toList()) { // By an unfinished restore, which may have read other backups.
                Files.delete(left);
            }
        }
        PartitionMetadataFile.write(directory, topicId);
        return directory;
    }

    /** Says whose they are. */
    public void finish(String clusterId, int nodeId) throws IOException {
        SecureRandom random = new SecureRandom();
        for (Path path : paths) {
            new MetaProperties(clusterId, nodeId, TopicId.random(random).toString()).write(path);
            Files.delete(path.resolve(UNFINISHED));
            FileReplacement.force(path);
        }
    }
}
