package io.millrace.log.backup;

import io.millrace.common.file.FreeSpace;
import io.millrace.log.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** Keeps backups and data directories apart. Stateless. */
public final class BackupLocations {
    private BackupLocations() {}

    /** Rejects a directory that is about to be written to, if it is a backup or inside one. */
    public static void requireNoBackup(Path directory) throws IOException {
        if (BackupDirectory.isBackup(directory)) {
            throw new BackupException(directory + " is a backup, which only 'millrace backup' may change. Restore it to"
                    + " an empty directory with 'millrace restore --from " + directory + "'.");
        }
        requireOutsideBackups(directory);
    }

    /** Rejects a data directory inside a backup, where a broker would start empty or use up an older state. */
    public static void requireOutsideBackups(Path directory) throws IOException {
        Optional<Path> backup =
                above(directory, parent -> BackupDirectory.isBackup(parent) || parent.endsWith(OlderStates.DIRECTORY));
        if (backup.isPresent()) {
            throw new BackupException("The data directory " + directory + " is inside the backup " + backup.get()
                    + ". Choose a data directory outside it, or move the backup away. To restore the backup, run"
                    + " 'millrace restore --from' with the broker's configuration.");
        }
    }

    /** Rejects a target of {@code millrace backup} that is part of something else. */
    static void requireSeparate(Path root) throws IOException {
        Optional<Path> backup = above(root, BackupDirectory::isBackup);
        if (backup.isPresent()) {
            throw new BackupException(
                    root + " is inside the backup " + backup.get() + ". Choose a directory outside it.");
        }
        Optional<Path> data = above(root, parent -> Files.exists(parent.resolve(MetaProperties.FILE_NAME)));
        if (data.isPresent()) {
            throw new BackupException(root + " is inside the data directory " + data.get()
                    + ". Choose a directory outside it, on another disk.");
        }
    }

    /** Returns the closest matching directory that really contains a path, which need not exist. */
    private static Optional<Path> above(Path path, Predicate<Path> matches) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        Path existing = FreeSpace.closestExisting(absolute);
        Path real = existing.toRealPath().resolve(existing.relativize(absolute));
        for (Path parent = real.getParent(); parent != null; parent = parent.getParent()) {
            if (matches.test(parent)) {
                return Optional.of(parent);
            }
        }
        return Optional.empty();
    }
}
