package io.millrace.server.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds logs that the broker cannot write because they belong to another user, as after a start with sudo. Stateless. */
public final class ForeignFiles {
    private static final Logger log = LoggerFactory.getLogger(ForeignFiles.class);

    /** Partition directories, segments and checkpoints. A disk can hold other things, such as lost+found. */
    private static final Pattern LOG_FILE =
            Pattern.compile(".+-\\d+|\\d{20}\\.(log|index|timeindex)|.+-checkpoint|meta\\.properties|\\.lock");

    /** Reading every log would slow down a large broker's startup. A run as another user also leaves its checkpoints, which are always checked. */
    private static final int MAX_SEARCHED_ENTRIES = 1_000;

    private ForeignFiles() {}

    /** Fails with a user-facing message if there is such a file. */
    public static void check(List<Path> logDirs) throws IOException {
        check(logDirs, Files::isWritable);
    }

    static void check(List<Path> logDirs, Predicate<Path> isWritable) throws IOException {
        for (Path directory : logDirs) {
            Optional<Path> found;
            try {
                found = firstIn(directory, file -> !isWritable.test(file) && isWritableForOwner(file));
            } catch (IOException | UncheckedIOException failed) {
                log.debug("Cannot check the owners of the files in {}", directory, failed); // Loading reports the disk.
                continue;
            }
            if (found.isPresent()) {
                String owner = Files.getOwner(found.get()).getName();
                throw new IOException(
                        ("Cannot write to %s, which belongs to user %s. A broker may have run as that user, for"
                                        + " example with sudo. Run 'chown -R USER %s' with the user of this broker, and start it again.")
                                .formatted(
                                        found.get(),
                                        owner,
                                        directory.toAbsolutePath().normalize()));
            }
        }
    }

    /** Returns the first matching file of a log below a directory. */
    static Optional<Path> firstIn(Path directory, Predicate<Path> matches) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.filter(ForeignFiles::hasLogName)
                    .sorted(Comparator.comparing(ForeignFiles::isPartition))
                    .limit(MAX_SEARCHED_ENTRIES)
                    .filter(entry -> !Files.isSymbolicLink(entry))
                    .toList()) {
                Optional<Path> found = matches.test(entry) ? Optional.of(entry) : firstIn(entry, matches);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasLogName(Path entry) {
        return LOG_FILE.matcher(entry.getFileName().toString()).matches();
    }

    private static boolean isPartition(Path entry) {
        String name = entry.getFileName().toString();
        return Character.isDigit(name.charAt(name.length() - 1));
    }

    /** A read-only disk or file is a storage failure, which takes only its own partitions offline. */
    private static boolean isWritableForOwner(Path file) {
        try {
            return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                    && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_WRITE)
                    && !Files.getFileStore(file).isReadOnly();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
