package io.millrace.common.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the directory of {@code log.dirs} that holds the metadata log and the broker's other single files. It is recognized by its
 * contents, so the order of {@code log.dirs} matters only while all directories are new. Stateless.
 */
public final class PrimaryLogDirectory {
    public static final String METADATA_LOG = "millrace-metadata.journal";

    /** The subdirectory with the manifest, while the directory is a backup. */
    public static final String BACKUP_STATE = "millrace.backup";

    public static final String METADATA_LOCK = "millrace-metadata.lock";
    public static final String TOPIC_INVENTORY = "millrace.topics";

    /** Exists in every directory that a broker has used, primary or not. */
    public static final String HISTORY = "millrace.history";

    private PrimaryLogDirectory() {}

    /** If the primary directory is gone, a new directory is preferred, because it is probably the replacement. */
    public static Path among(List<Path> directories) {
        return Stream.of(METADATA_LOG, METADATA_LOCK, TOPIC_INVENTORY)
                .flatMap(file -> directories.stream().filter(directory -> Files.exists(directory.resolve(file))))
                .findFirst()
                .or(() -> directories.stream()
                        .filter(directory -> !Files.exists(directory.resolve(HISTORY)))
                        .findFirst())
                .orElse(directories.get(0));
    }
}
