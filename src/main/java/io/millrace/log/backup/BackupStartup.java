package io.millrace.log.backup;

import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.millrace.log.directory.DirectoryContents;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a backup the data directory of a starting broker. Stateless. */
public final class BackupStartup {
    private static final Logger log = LoggerFactory.getLogger(BackupStartup.class);

    private BackupStartup() {}

    /**
     * Verifies a backup among the log directories, if there is one, and removes its manifest.
     *
     * @throws IOException with a user-facing message, if it is corrupt or would be mixed with other data
     */
    public static void prepare(List<Path> logDirs, Clock clock) throws IOException {
        for (Path root : logDirs) {
            if (BackupDirectory.isBackup(root)) {
                if (!DirectoryContents.scan(logDirs.stream()
                                .filter(other -> !other.equals(root))
                                .toList())
                        .areNew()) {
                    throw new BackupException(
                            root + " is a backup, which has all of a broker's data, but other directories in log.dirs"
                                    + " have data too. Remove either it or them from log.dirs, or replace them with empty directories.");
                }
                open(root, clock);
            }
        }
    }

    private static void open(Path root, Clock clock) throws IOException {
        try (BackupDirectory backup = BackupDirectory.openToWrite(root)) {
            // By now, --listen may have renewed its certificate for this machine.
            Verification found = Verification.of(backup, name -> !name.startsWith("secrets/"), clock, log::info);
            if (!found.defects().isEmpty()) {
                throw new BackupException("The backup in " + root + " is corrupt: " + Amounts.names(found.defects())
                        + ". Use another backup. To start with the remaining data, delete "
                        + root.resolve(BackupDirectory.STATE) + ".");
            }
            backup.recover();
            backup.release();
            log.info(
                    "Starting from the backup in {}, as of {}",
                    root,
                    Instant.ofEpochMilli(found.manifest().timeMs()));
        }
    }
}
