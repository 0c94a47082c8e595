package io.millrace.log.backup;

import io.millrace.common.Clock;
import io.millrace.common.ListenException;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.text.Amounts;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.MetaProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a backup the data directory of a starting broker. Stateless. */
public final class BackupStartup {
    private static final Logger log = LoggerFactory.getLogger(BackupStartup.class);

    /** Every backup has this file, and the first start removes it. */
    private static final String RESTORED_FILE = "millrace.restored";

    private BackupStartup() {}

    /**
     * Checks the config against a backup among the log directories, if there is one. Changes nothing.
     *
     * @throws IOException with a user-facing message, if the backup would be mixed with other data, or does not fit the config
     */
    public static void check(BrokerConfig config) throws IOException {
        for (Path root : config.logDirs()) {
            BackupLocations.requireOutsideBackups(root);
            rejectMixture(root);
            if (BackupDirectory.isBackup(root)) {
                if (!DirectoryContents.scan(config.logDirs().stream()
                                .filter(other -> !other.equals(root))
                                .toList())
                        .areNew()) {
                    throw new BackupException(
                            root + " is a backup, which has all of a broker's data, but other directories in log.dirs"
                                    + " have data too. Remove either it or them from log.dirs, or replace them with empty directories.");
                }
                try (BackupDirectory backup = BackupDirectory.openToRead(root)) {
                    OriginalBucket.requireOther(root, config.remoteStore());
                    requireFittingConfig(backup, config);
                }
            } else if (Files.exists(root.resolve(MetaProperties.FILE_NAME))) {
                OriginalBucket.requireOther(root, config.remoteStore());
            } else if (Files.isReadable(root) && Files.isDirectory(root)) {
                rejectNestedBackup(root);
            }
        }
    }

    /**
     * Verifies a backup among the log directories, if there is one, and removes its manifest. Call after {@link #check}.
     *
     * @throws IOException with a user-facing message, if it is corrupt
     */
    public static void prepare(BrokerConfig config, FreeSpace.Reserve reserve, Clock clock) throws IOException {
        for (Path root : config.logDirs()) {
            if (BackupDirectory.isBackup(root)) {
                open(root, config, reserve, clock);
            } else {
                BackupDirectory.completeRelease(root);
            }
        }
    }

    /** The indexes, checkpoints and write-ahead log of the earlier run would be applied to the backup's segments. */
    private static void rejectMixture(Path root) throws BackupException {
        if (BackupDirectory.hasManifest(root)
                && Files.exists(root.resolve(RESTORED_FILE))
                && DirectoryScan.of(root).usedByMillrace()) {
            throw new BackupException(
                    root + " mixes a backup with the files of a broker that has used the directory."
                            + " Move its content away, and restore the backup into the empty directory with 'millrace restore --from'.");
        }
    }

    /** {@code cp} copies into a directory that exists, and the broker would start without data. */
    private static void rejectNestedBackup(Path root) throws IOException {
        try (DirectoryStream<Path> nested = Files.newDirectoryStream(root, BackupDirectory::isBackup)) {
            Iterator<Path> backups = nested.iterator();
            if (backups.hasNext()) {
                throw new BackupException(root + " has no data, but its subdirectory " + backups.next()
                        + " is a backup. Use that as the data directory, or move its files up.");
            }
        }
    }

    private static void open(Path root, BrokerConfig config, FreeSpace.Reserve reserve, Clock clock)
            throws IOException {
        try (BackupDirectory backup = BackupDirectory.openExclusively(root)) {
            backup.leaveFree(reserve);
            backup.requireOwnDirectories();
            boolean takesOverBucket = Files.notExists(root.resolve(OriginalBucket.FILE_NAME));
            // By now, --listen may have renewed its certificate for this machine.
            Predicate<String> checked =
                    name -> !name.startsWith("secrets/") && !(takesOverBucket && name.equals(OriginalBucket.FILE_NAME));
            Verification found = Verification.of(backup, checked, clock, log::info);
            if (!found.defects().isEmpty()) {
                throw new BackupException("The backup in " + root + " is corrupt: " + Amounts.names(found.defects())
                        + ". Use another backup. To start with the remaining data, delete "
                        + root.resolve(BackupDirectory.STATE) + ".");
            }
            backup.recover();
            OriginalBucket.requireOther(root, config.remoteStore()); // It may only have been staged.
            if (BackupOrigin.isOriginal(root)) {
                keepState(backup, found.manifest(), checked);
            }
            backup.release();
            log.info(
                    "Starting from the backup in {}, as of {}. From now on it is a data directory, and no longer a backup",
                    root,
                    Instant.ofEpochMilli(found.manifest().timeMs()));
        }
    }

    /** The directory may be the only backup, so its files become an older state, and the broker gets copies of them. */
    private static void keepState(BackupDirectory backup, Manifest manifest, Predicate<String> verified)
            throws IOException {
        Path root = backup.root();
        if (backup.space().availableBytes() < manifest.sizeBytes()) {
            throw new BackupException(root + " is a backup, and its disk has too little space for the broker's copy of "
                    + Amounts.bytes(manifest.sizeBytes())
                    + ". Restore it to another disk with 'millrace restore --from'.");
        }
        List<Manifest.Entry> files = new ArrayList<>();
        for (Manifest.Entry entry : manifest.files()) {
            Path file = backup.locate(entry.name());
            if (verified.test(entry.name())) {
                files.add(entry);
            } else if (Files.exists(file)) {
                long sizeBytes = Files.size(file);
                int crc = (int) Verification.checksum(file, 0, sizeBytes).getValue();
                files.add(new Manifest.Entry(entry.name(), sizeBytes, crc, entry.version()));
            }
        }
        new OlderStates(backup).retain(new Manifest(manifest.source(), manifest.timeMs(), manifest.logs(), files));
        log.warn(
                "{} is a backup itself, so its states are kept in {}. Move that directory elsewhere, or delete it when you no longer need them",
                root,
                root.resolve(OlderStates.DIRECTORY));
    }

    /** Rejects the usual mistakes of a first try while the directory is still a backup. */
    private static void requireFittingConfig(BackupDirectory backup, BrokerConfig config) throws IOException {
        Path root = backup.root();
        if (!config.cluster().isStandalone()) {
            throw new BackupException(root
                    + " is a backup, but the configuration is for a cluster. Restore it to an empty data directory with"
                    + " 'millrace restore --from'.");
        }
        OriginalBucket.requireConfigured(backup, config);
        int nodeId =
                DirectoryScan.of(root).identity().map(MetaProperties::nodeId).orElse(config.nodeId());
        if (nodeId != config.nodeId()) {
            throw new BackupException(root + " is a backup of broker " + nodeId + ". Set node.id=" + nodeId + ".");
        }
        requireFreePorts(config);
    }

    /** Holds all ports at once, because two of the broker's own can collide. */
    private static void requireFreePorts(BrokerConfig config) throws IOException {
        List<ServerSocket> bound = new ArrayList<>();
        try {
            for (Listener listener : config.listeners()) {
                bind(listener.host(), listener.port(), "listeners=", bound);
            }
            Stream.concat(Stream.of(config.http()), config.http().forSchemaRegistry().stream())
                    .forEach(http -> bind(http.host(), http.port(), http.portKey() + "=", bound));
        } finally {
            for (ServerSocket socket : bound) {
                socket.close();
            }
        }
    }

    private static void bind(String host, int port, String setting, List<ServerSocket> bound) {
        if (port >= 0) {
            try {
                bound.add(new ServerSocket(port, 0, host.isEmpty() ? null : InetAddress.getByName(host)));
            } catch (IOException unavailable) {
                throw new ListenException(host + ":" + port, setting, unavailable);
            }
        }
    }
}
