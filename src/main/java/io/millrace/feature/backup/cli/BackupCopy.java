package io.millrace.feature.backup.cli;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.file.OwnerOnly;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.feature.backup.restore.Placement;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.BackupLocations;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.Progress;
import io.millrace.log.backup.SharedFiles;
import io.millrace.log.backup.Verification;
import io.millrace.log.directory.MetaProperties;
import io.millrace.log.directory.RestoreDirectories;
import io.millrace.log.directory.RestoreLayout;
import io.millrace.log.file.CheckpointFile;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.log.MetadataBackupCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Copies the files of a backup to empty log directories. A copy that fails leaves them as they were. Confined to its command. */
final class BackupCopy {
    /** The files that a restore writes anew, or that only it reads. */
    private static final Set<String> NOT_COPIED =
            Set.of(PrimaryLogDirectory.METADATA_LOG, MetaProperties.FILE_NAME, Placement.CLUSTER_METADATA_FILE);

    private static final Set<String> IN_EVERY_DIRECTORY =
            Set.of(CheckpointFile.LOG_START_OFFSET, CheckpointFile.CLEANER_OFFSET);

    private final BackupDirectory backup;
    private final Manifest manifest;
    private final List<Path> logDirs;
    private final RestoreDirectories directories;
    private final RestoreLayout layout;

    /** Checks the directories, and spreads the logs over them by free space. Changes nothing. */
    BackupCopy(BackupDirectory backup, Manifest manifest, List<Path> logDirs, FreeSpace.Reserve reserve)
            throws IOException {
        this.backup = backup;
        this.manifest = manifest;
        this.logDirs =
                logDirs.stream().map(path -> path.toAbsolutePath().normalize()).toList();
        this.directories = new RestoreDirectories(this.logDirs);
        for (Path directory : this.logDirs) {
            BackupLocations.requireNoBackup(directory);
            // A restore clears the directory of an interrupted one.
            if (Files.exists(directory) && backup.root().toRealPath().startsWith(directory.toRealPath())) {
                throw new BackupException("The backup " + backup.root() + " is inside the data directory " + directory
                        + ". Move it elsewhere, or choose another data directory.");
            }
        }
        directories.requireEmpty();
        Map<String, List<Long>> logs = new HashMap<>();
        long otherBytes = 0;
        for (Manifest.Entry entry : manifest.files()) {
            if (BackupDirectory.isSegment(Path.of(entry.name()))) {
                logs.computeIfAbsent(topLevelName(entry), name -> new ArrayList<>())
                        .add(entry.sizeBytes());
            } else {
                otherBytes += FreeSpace.inBlocks(entry.sizeBytes());
            }
        }
        this.layout = new RestoreLayout(this.logDirs, logs, otherBytes, reserve);
    }

    private static String topLevelName(Manifest.Entry entry) {
        return entry.name().split("/", 2)[0];
    }

    /** Writes the directories of a broker that has this metadata. */
    void run(ClusterState metadata, int nodeId, Progress progress) throws IOException {
        directories.requireEmpty(); // The prompt may have been open for a while.
        layout.requireSpace();
        List<Path> existing = logDirs.stream().map(FreeSpace::closestExisting).toList();
        try {
            directories.begin();
            for (Manifest.Entry entry : manifest.files()) {
                for (Path home : homesOf(entry)) {
                    copy(entry, home);
                }
                progress.add(entry.sizeBytes());
            }
            MetadataBackupCodec.initializeLog(logDirs.get(0), metadata);
            for (Path home : logDirs) {
                for (Path directory :
                        walk(home).stream().filter(Files::isDirectory).toList()) {
                    FileReplacement.fsync(directory);
                }
            }
            handOver(existing); // If this cannot be done, it must fail while the restore can be undone.
            directories.finish(metadata.image().clusterId(), nodeId);
        } catch (IOException | RuntimeException failed) {
            try {
                directories.abort();
            } catch (IOException left) {
                failed.addSuppressed(left);
            }
            throw failed;
        } finally {
            directories.close();
        }
        try {
            handOver(existing);
        } catch (IOException failed) {
            throw CommandFailure.failed(
                    "The backup is restored, but some files still belong to root: " + FileErrorMessages.describe(failed)
                            + ". Give " + logDirs + " to the broker's user with 'chown -R', and start the broker.",
                    failed);
        }
    }

    private void handOver(List<Path> existing) throws IOException {
        for (int index = 0; index < logDirs.size(); index++) {
            handOver(logDirs.get(index), existing.get(index));
        }
    }

    private List<Path> homesOf(Manifest.Entry entry) {
        if (NOT_COPIED.contains(entry.name())) {
            return List.of();
        }
        return IN_EVERY_DIRECTORY.contains(entry.name()) ? logDirs : List.of(layout.homeOf(topLevelName(entry)));
    }

    private void copy(Manifest.Entry entry, Path home) throws IOException {
        Path source = backup.locate(entry.name());
        Path file = home.resolve(entry.name());
        BackupDirectory.createPrivately(home, FileReplacement.directoryOf(file));
        SharedFiles.copyPrefix(
                source, entry.sizeBytes(), Files.createFile(file, OwnerOnly.file(file)), layout.spaceOf(home));
        if ((int) Verification.checksum(file, 0, entry.sizeBytes()).getValue() != entry.crc()) {
            throw new BackupException("The copy of " + source
                    + " does not match its checksum. Check both disks, and run the command again.");
        }
    }

    /** A service has its own user, who owns the data directory or its parent, but cannot read the backup. */
    private static void handOver(Path home, Path existing) throws IOException {
        if (!"root".equals(System.getProperty("user.name"))
                || !home.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(existing, PosixFileAttributes.class);
        for (Path path : walk(home)) {
            PosixFileAttributeView view =
                    Files.getFileAttributeView(path, PosixFileAttributeView.class, NOFOLLOW_LINKS);
            if (!view.getOwner().equals(wanted.owner())) {
                view.setOwner(wanted.owner());
                view.setGroup(wanted.group());
            }
        }
    }

    private static List<Path> walk(Path home) throws IOException {
        Path real = home.toRealPath();
        List<Path> paths = new ArrayList<>(List.of(real));
        try (Stream<Path> children = Files.list(real)) {
            for (Path child :
                    children.filter(child -> !child.endsWith("lost+found")).toList()) {
                try (Stream<Path> tree = Files.walk(child)) {
                    tree.forEach(paths::add);
                }
            }
        }
        return paths;
    }
}
