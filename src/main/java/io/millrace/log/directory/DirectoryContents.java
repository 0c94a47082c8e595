package io.millrace.log.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The identity and shutdown state of a broker's log directories, before it opens them. Immutable. */
public record DirectoryContents(List<DirectoryScan> directories) {
    public DirectoryContents {
        directories = List.copyOf(directories);
    }

    /** Reads the directories without locking or modifying them. */
    public static DirectoryContents scan(List<Path> paths) {
        return new DirectoryContents(paths.stream()
                .map(path -> path.toAbsolutePath().normalize())
                .distinct()
                .map(DirectoryScan::of)
                .toList());
    }

    /** Scans the directories and calls {@link #requireOwner}. */
    public static DirectoryContents inspect(List<Path> paths, int nodeId) throws StorageException {
        DirectoryContents contents = scan(paths);
        contents.requireOwner(nodeId);
        return contents;
    }

    /**
     * Checks that the directories belong together.
     *
     * @throws StorageException if a directory holds another broker's data, or two belong to different clusters
     */
    public void requireOwner(int nodeId) throws StorageException {
        Optional<String> clusterId = Optional.empty();
        for (DirectoryScan directory : directories) {
            if (directory.identityError().isPresent()) {
                throw NodeIdentity.unreadableError(
                        directory.path(), directory.identityError().get());
            }
            if (directory.identity().isPresent()) {
                clusterId = Optional.of(NodeIdentity.check(
                        directory.path(), directory.identity().get(), clusterId, nodeId));
            }
        }
    }

    /**
     * Checks that no directory is a copy of another, unless their histories show which one was used last. Directories that share only
     * their {@code meta.properties} are accepted.
     */
    public void requireNoCopies() throws StorageException {
        for (DirectoryScan one : directories) {
            for (DirectoryScan other : directories.subList(directories.indexOf(one) + 1, directories.size())) {
                if (one.directoryId().isPresent()
                        && one.directoryId().equals(other.directoryId())
                        && !one.history().isNewerThan(other.history())
                        && !other.history().isNewerThan(one.history())
                        && ((one.hasMetadataLog() && other.hasMetadataLog())
                                || !Collections.disjoint(one.logNames(), other.logNames()))) {
                    throw new StorageException(
                            ("The log directories %s and %s have the same directory.id, %s, so one is a copy of the other."
                                            + " Keep only the one that the broker last used in log.dirs.")
                                    .formatted(
                                            one.path(),
                                            other.path(),
                                            one.directoryId().get()));
                }
            }
        }
    }

    /** Returns empty if no directory is formatted. */
    public Optional<String> clusterId() {
        return directories.stream()
                .flatMap(directory -> directory.identity().stream())
                .map(MetaProperties::clusterId)
                .findFirst();
    }

    /** Returns whether no broker has used any of the directories. */
    public boolean areNew() {
        return used().findAny().isEmpty();
    }

    /** Returns whether every used directory has a clean-shutdown marker. */
    public boolean stoppedCleanly() {
        return used().allMatch(DirectoryScan::stoppedCleanly);
    }

    private Stream<DirectoryScan> used() {
        return directories.stream().filter(directory -> directory.identity().isPresent() || directory.usedByMillrace());
    }

    /** Returns the path of each formatted directory, by its ID. */
    public Map<String, String> pathsById() {
        Map<String, String> paths = new TreeMap<>();
        directories.forEach(directory -> directory
                .directoryId()
                .ifPresent(id -> paths.putIfAbsent(id, directory.path().toString())));
        return paths;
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

    /** See {@link DirectoryScan#acceptMetadataLoss}. */
    public boolean metadataLossAccepted() {
        return directories.stream().anyMatch(DirectoryScan::metadataLossAccepted);
    }
}
