package io.millrace.log.directory;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.wal.CorruptWalException;
import io.millrace.log.wal.WalRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one directory of {@code log.dirs} holds, read without locking or modifying it. A directory that is missing or cannot be read
 * looks like an empty one. Immutable.
 *
 * @param path absolute and normalized
 * @param identityError why {@code meta.properties} is invalid
 * @param usedByMillrace whether a Millrace broker has loaded its logs from it, rather than only Kafka
 * @param metadataLossAccepted see {@link #acceptMetadataLoss}
 * @param lostWal whether its write-ahead log is missing or incomplete, or was corrupt
 */
public record DirectoryScan(
        Path path,
        Optional<MetaProperties> identity,
        Optional<String> identityError,
        boolean hasMetadataLog,
        Set<String> logNames,
        boolean usedByMillrace,
        boolean metadataLossAccepted,
        boolean stoppedCleanly,
        boolean lostWal,
        DirectoryHistory history) {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryScan.class);
    private static final String METADATA_LOST_FILE = "millrace.metadata-lost";

    /** Earlier versions keep no history on a standalone broker. */
    private static final Pattern OWN_FILES =
            Pattern.compile("millrace\\.(history.*|activity)|millrace-(spare|wal)\\.\\d+");

    public static DirectoryScan of(Path directory) {
        Path path = directory.toAbsolutePath().normalize();
        try {
            return read(path);
        } catch (IOException unreadable) {
            LOG.debug("Cannot read {}", path, unreadable); // Opening the directory creates it, or reports the error.
            return new DirectoryScan(
                    path,
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    Set.of(),
                    false,
                    false,
                    false,
                    false,
                    DirectoryHistory.empty(path));
        }
    }

    private static DirectoryScan read(Path path) throws IOException {
        Set<String> names;
        try (Stream<Path> files = Files.list(path)) {
            names = files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        }
        Optional<MetaProperties> identity = Optional.empty();
        Optional<String> identityError = Optional.empty();
        try {
            identity = MetaProperties.read(path);
        } catch (CheckpointFile.MalformedException corrupt) {
            identityError = Optional.of(String.valueOf(corrupt.getMessage()));
        }
        boolean marked = MetaPropertiesWalMarker.isMarked(path);
        return new DirectoryScan(
                path,
                identity,
                identityError,
                names.contains(PrimaryLogDirectory.METADATA_LOG),
                names.stream()
                        .filter(name ->
                                LogDirectory.parse(name).isPresent() && !name.equals(LogDirectory.KAFKA_METADATA_LOG))
                        .collect(Collectors.toSet()),
                names.stream().anyMatch(OWN_FILES.asMatchPredicate()),
                names.contains(METADATA_LOST_FILE),
                names.contains(LogDirectory.CLEAN_SHUTDOWN_FILE) && !marked,
                WalLossMarker.exists(path)
                        || (marked && WalRecovery.findLoss(path).isPresent()),
                DirectoryHistory.read(path));
    }

    /** Returns empty if the directory is not formatted. */
    public Optional<String> directoryId() {
        return identity.map(MetaProperties::directoryId);
    }

    public boolean hasLogs() {
        return !logNames.isEmpty();
    }

    public boolean hasWal() throws IOException {
        return WalRecovery.hasFiles(path);
    }

    /**
     * Reads the write-ahead log, if there is one, without replaying it.
     *
     * @throws StorageException if it is corrupt, which fails a startup
     */
    public WalRecovery.Unapplied surveyWal(List<Path> online) throws IOException {
        try {
            return WalRecovery.survey(path, online, MetaPropertiesWalMarker.isMarked(path));
        } catch (CorruptWalException corrupt) {
            throw new StorageException(String.valueOf(corrupt.getMessage()), corrupt);
        }
    }

    /** Lets the next startup continue without the metadata log that belonged to this directory's logs. */
    public void acceptMetadataLoss() throws IOException {
        Files.write(path.resolve(METADATA_LOST_FILE), new byte[0]);
        FileReplacement.fsync(path);
    }

    /** Call once the broker has metadata again, so that the acceptance does not cover a later loss. */
    public void clearMetadataLoss() throws IOException {
        if (metadataLossAccepted && Files.deleteIfExists(path.resolve(METADATA_LOST_FILE))) {
            FileReplacement.fsync(path);
        }
    }
}
