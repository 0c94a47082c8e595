package io.millrace.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.file.OwnerOnly;
import io.millrace.common.file.PortableFiles;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.MetaProperties;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A locked backup: a data directory, and its manifest in the subdirectory {@value #STATE}. Confined to one thread.
 *
 * <p>An update only appends to the listed files, and writes all others to a staging directory. Writing {@code manifest.next} commits it.
 * Wherever it is interrupted, {@link #recover} therefore leaves either the previous backup or the new one.
 */
public final class BackupDirectory implements AutoCloseable {
    static final String STATE = PrimaryLogDirectory.BACKUP_STATE;

    public static final String DAMAGE_FILE = "millrace.omitted-records";
    static final String MANIFEST = "manifest";
    static final String LOCK = "lock";

    /** Exists while a starting broker removes {@link #STATE}. Renaming a directory fails on a layered file system. */
    private static final String STARTED = STATE + ".released";

    private static final String LOST_AND_FOUND = "lost+found";
    private static final DestructionReason REPLACED = new DestructionReason.WorkingCopy("backup");

    /** Excludes absolute paths and {@code ..}. A topic's name can begin with dots. */
    private static final Pattern NAME_PART = Pattern.compile("(?!\\.{1,2}$)[^\\\\:\\p{Cntrl}]+");

    private static final Pattern LOG_FILE = Pattern.compile("[^/]+/\\d{20}\\.\\w+|.*-checkpoint");

    private final Path root;
    private final Path current;
    private final Path next;
    private final Path staging;
    private final @Nullable FileChannel lock;
    private final boolean createdRoot;
    private FreeSpace.Reserve reserve = FreeSpace.Reserve.NONE;

    private BackupDirectory(Path root, boolean shared, boolean createdRoot) throws IOException {
        this.root = root;
        this.createdRoot = createdRoot;
        Path state = root.resolve(STATE);
        this.current = state.resolve(MANIFEST);
        this.next = state.resolve(MANIFEST + ".next");
        this.staging = state.resolve("staging");
        this.lock = shared && Files.notExists(state.resolve(LOCK)) ? null : lock(root, shared);
    }

    private static FileChannel lock(Path root, boolean shared) throws IOException {
        FileChannel channel = FileChannel.open(
                root.resolve(STATE).resolve(LOCK), shared ? Set.of(READ) : Set.of(CREATE, READ, WRITE));
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, shared) == null) {
                throw new OverlappingFileLockException();
            }
            return channel;
        } catch (OverlappingFileLockException held) {
            channel.close();
            throw new BackupException(
                    "Another process is writing, verifying, restoring or starting the backup in " + root
                            + ". Wait until it has finished.",
                    held);
        }
    }

    /** Returns whether a backup has been begun in a directory, and no broker has used it since. */
    public static boolean isBackup(Path root) {
        // A version without backups leaves the manifest.
        return Files.isDirectory(root.resolve(STATE))
                && !Files.exists(root.resolve(STARTED))
                && !DirectoryScan.of(root).usedByMillrace();
    }

    /** Returns whether a directory has a manifest, whether or not a broker has used it. */
    static boolean hasManifest(Path root) {
        return Files.exists(root.resolve(STATE).resolve(MANIFEST));
    }

    /** Opens a backup without changing it, so that it can be on a read-only disk. */
    public static BackupDirectory openToRead(Path root) throws IOException {
        if (!isBackup(root)) {
            throw notABackupError(root, "Specify a directory that 'millrace backup' has written.");
        }
        return new BackupDirectory(root, true, false);
    }

    /** Opens a backup, or begins one in a directory that is empty or does not exist. */
    public static BackupDirectory openToWrite(Path root) throws IOException {
        BackupLocations.requireSeparate(root);
        boolean existed = Files.exists(root);
        if (!isBackup(root)) {
            requireUsable(root);
            createPrivately(root, root.resolve(STATE));
            FileReplacement.fsync(root);
            FileReplacement.fsync(FileReplacement.directoryOf(root));
        }
        return new BackupDirectory(root, false, !existed);
    }

    /** Opens an existing backup, wherever it is. */
    static BackupDirectory openExclusively(Path root) throws IOException {
        return new BackupDirectory(root, false, false);
    }

    private static void requireUsable(Path root) throws IOException {
        Path parent = FileReplacement.directoryOf(root);
        if (!Files.isDirectory(parent)) {
            throw new BackupException(
                    parent + " does not exist. Check that its disk is mounted, or create the directory.");
        }
        if (Files.exists(root) && !children(root).stream().allMatch(child -> child.endsWith(LOST_AND_FOUND))) {
            throw notABackupError(root, "Choose an empty directory, or one that has a backup of this broker.");
        }
    }

    private static BackupException notABackupError(Path root, String remedy) {
        String what = Files.exists(root.resolve(MetaProperties.FILE_NAME))
                ? " is the data directory of a broker. A backup becomes one when a broker starts from it. "
                : Files.exists(root) ? " is not a backup. " : " does not exist. ";
        return new BackupException(root + what + remedy);
    }

    public Path root() {
        return root;
    }

    /** Sets the free space that later writes must leave. */
    public void leaveFree(FreeSpace.Reserve reserve) {
        this.reserve = reserve;
    }

    public FreeSpace space() throws IOException {
        return FreeSpace.of(root, reserve, "the backup in " + root);
    }

    /** Returns whether other users may read the backup, as on a file system that takes permissions from its mount options. */
    public boolean isReadableByOthers() throws IOException {
        return root.getFileSystem().supportedFileAttributeViews().contains("posix")
                && !Collections.disjoint(
                        Files.getPosixFilePermissions(root.resolve(STATE)),
                        Set.of(PosixFilePermission.GROUP_READ, PosixFilePermission.OTHERS_READ));
    }

    /** Returns the manifest of the last complete backup. */
    public Optional<Manifest> manifest() throws IOException {
        Path file = Files.exists(next) ? next : current;
        if (Files.exists(file)) {
            return Optional.of(Manifest.read(file));
        }
        if (Files.exists(root.resolve(MetaProperties.FILE_NAME))) {
            throw new BackupException(
                    "The manifest " + current + " is missing, so the backup cannot be verified. Use another backup,"
                            + " or take a new one in an empty directory.");
        }
        return Optional.empty();
    }

    public Manifest requireManifest() throws IOException {
        return manifest()
                .orElseThrow(() -> new BackupException("No backup in " + root
                        + " has completed. Run 'millrace backup' again, or use another directory."));
    }

    /** Returns a sentence for each range of records that the backup lacks because the broker's copy was corrupt. */
    public List<String> damage() throws IOException {
        Path file = locate(DAMAGE_FILE);
        return Files.exists(file)
                ? new String(Files.readAllBytes(file), UTF_8).lines().toList()
                : List.of();
    }

    /** Returns whether a file of the manifest has been written to since the manifest. */
    public boolean isModified(Path file) throws IOException {
        return Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(current)) > 0;
    }

    /** Returns whether an update was interrupted before its commit, so that files can be longer than the manifest says. */
    boolean mayHaveAppends() {
        return Files.exists(staging) && !Files.exists(next);
    }

    /** Returns where a file of the {@link #manifest} is. */
    public Path locate(String name) throws IOException {
        Path staged = resolve(staging, name);
        return Files.exists(next) && Files.exists(staged) ? staged : resolve(root, name);
    }

    private static Path resolve(Path directory, String name) throws BackupException {
        List<String> parts = List.of(name.split("/", -1));
        if (List.of(STATE, OlderStates.DIRECTORY).contains(parts.get(0))
                || !parts.stream().allMatch(NAME_PART.asMatchPredicate())) {
            throw new BackupException(
                    "'" + name + "' is not a valid name for a file of a backup. Remove the file from the broker.");
        }
        return directory.resolve(name);
    }

    public static boolean isSegment(Path file) {
        return baseOffset(file).isPresent();
    }

    /** Returns the base offset of a segment, or empty for any other file. */
    public static OptionalLong baseOffset(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(LogFiles.RECORDS) ? LogFiles.offsetOf(name) : OptionalLong.empty();
    }

    /** Returns the segments, indexes and checkpoints that a broker would load although no manifest lists them. */
    List<String> unlistedFiles(Manifest manifest) throws IOException {
        Set<String> listed = new HashSet<>();
        Stream.concat(manifest.files().stream(), installed().stream()).forEach(entry -> listed.add(entry.name()));
        List<String> names = new ArrayList<>();
        for (Path child : children(root)) {
            if (!Files.isDirectory(child)) {
                names.add(child.getFileName().toString());
            } else if (!child.endsWith(LOST_AND_FOUND)) {
                children(child).forEach(file -> names.add(child.getFileName() + "/" + file.getFileName()));
            }
        }
        names.removeIf(name -> listed.contains(name) || !LOG_FILE.matcher(name).matches());
        return names;
    }

    /** Rejects a directory of the backup that is a symbolic link, because its files would be changed for the link's target too. */
    void requireOwnDirectories() throws IOException {
        for (Path child : children(root)) {
            if (Files.isSymbolicLink(child) && Files.isDirectory(child)) {
                throw new BackupException(
                        child + " is a symbolic link, so its files may belong to another backup or to a"
                                + " broker. Replace it with a copy.");
            }
        }
    }

    private List<Manifest.Entry> installed() throws IOException {
        return Files.exists(current) ? Manifest.read(current).files() : List.of();
    }

    /** Must precede the first append. */
    public void beginUpdate() throws IOException {
        requireOwnDirectories();
        recover();
        createPrivately(root, staging);
        FileReplacement.fsync(root.resolve(STATE));
    }

    /** Rejects files whose directories would be one on a disk that ignores case, such as those of the topics orders and Orders. */
    public void requireDistinct(Collection<String> names) throws BackupException {
        if (Files.exists(root.resolve(STATE.toUpperCase(Locale.ROOT)))) {
            Map<String, String> directories = new HashMap<>();
            for (String name : names) {
                String directory = name.split("/", 2)[0];
                String other = directories.putIfAbsent(directory.toLowerCase(Locale.ROOT), directory);
                if (other != null && !other.equals(directory)) {
                    throw new BackupException(
                            "The file system of " + root + " ignores case, so it cannot hold both " + other + " and "
                                    + directory
                                    + ". Choose a case-sensitive one, or a new directory if one of the topics no longer exists.");
                }
            }
        }
    }

    /** Creates the empty file that takes a name with the commit. */
    public Path stage(String name) throws IOException {
        Path file = resolve(staging, name);
        createPrivately(root, FileReplacement.directoryOf(file));
        RecordDestruction.delete(file, REPLACED);
        return Files.createFile(file, OwnerOnly.file(file));
    }

    /** Like {@link #stage}, with the first bytes of another file, which may be the staged one. */
    public Path stageCopy(String name, Path from, long sizeBytes) throws IOException {
        Path draft = stage(name + ".copy");
        SharedFiles.copyPrefix(from, sizeBytes, draft, space());
        return stageAs(name, draft);
    }

    /** Gives a staged file another name in its directory. */
    public Path stageAs(String name, Path draft) throws IOException {
        Path file = resolve(staging, name);
        RecordDestruction.replace(file, new DestructionReason.Rewritten(draft));
        return file;
    }

    /** Replaces the backup. The content of the files must be durable. */
    public void commit(Manifest manifest) throws IOException {
        for (Path directory : stagingDirectories()) {
            FileReplacement.fsync(directory);
        }
        manifest.write(next);
        recover();
    }

    /** Completes an update that is committed, and undoes one that is not. */
    public void recover() throws IOException {
        if (Files.exists(next)) {
            install(installed(), Manifest.read(next).files());
            FileReplacement.move(next, current);
        } else if (mayHaveAppends()) {
            for (Manifest.Entry entry : installed()) {
                truncate(resolve(root, entry.name()), entry.sizeBytes());
            }
        }
        RecordDestruction.delete(staging, REPLACED);
    }

    /** Deletes only what a manifest lists. */
    private void install(List<Manifest.Entry> previous, List<Manifest.Entry> files) throws IOException {
        Set<String> names = new HashSet<>();
        files.forEach(entry -> names.add(entry.name()));
        Set<Path> changed = new HashSet<>();
        for (Manifest.Entry entry : previous) {
            if (!names.contains(entry.name())) {
                Path file = resolve(root, entry.name());
                do {
                    RecordDestruction.delete(file, REPLACED);
                    file = FileReplacement.directoryOf(file);
                } while (Files.notExists(file) || children(file).isEmpty());
                changed.add(file);
            }
        }
        for (String name : names) {
            Path staged = resolve(staging, name);
            Path file = resolve(root, name);
            if (Files.exists(staged)) {
                createPrivately(root, FileReplacement.directoryOf(file));
                PortableFiles.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        stagingDirectories().forEach(directory -> changed.add(root.resolve(staging.relativize(directory))));
        for (Path directory : changed) {
            if (Files.exists(directory)) {
                FileReplacement.fsync(directory);
            }
        }
    }

    private List<Path> stagingDirectories() throws IOException {
        try (Stream<Path> staged = Files.walk(staging)) {
            return staged.filter(Files::isDirectory).toList();
        }
    }

    /** Durably removes what has been appended to a file. Other links to it keep those bytes, which may be a broker's. */
    public void truncate(Path file, long sizeBytes) throws IOException {
        if (!Files.exists(file) || Files.size(file) <= sizeBytes) {
            return;
        }
        if (SharedFiles.isShared(file)) {
            SharedFiles.unshare(file, sizeBytes, scratch(), space());
            return;
        }
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            RecordDestruction.truncate(channel, file, sizeBytes, REPLACED);
            channel.force(true);
        }
    }

    private Path scratch() {
        return root.resolve(STATE).resolve("scratch");
    }

    /** Makes the backup an ordinary data directory, which shares no file and which no backup updates. */
    void release() throws IOException {
        List<Path> shared = new ArrayList<>();
        for (Manifest.Entry entry : installed()) {
            Path file = resolve(root, entry.name());
            if (Files.exists(file) && SharedFiles.isShared(file)) {
                shared.add(file);
            }
        }
        FreeSpace space = space();
        space.require(shared.stream()
                .mapToLong(file -> FreeSpace.inBlocks(file.toFile().length()))
                .sum());
        for (Path file : shared) {
            SharedFiles.unshare(file, Files.size(file), scratch(), space);
        }
        Files.createFile(root.resolve(STARTED));
        FileReplacement.fsync(root);
        close(); // NFS keeps a deleted file in its directory for as long as it is open.
        completeRelease(root);
    }

    /** Does nothing unless a release has begun. */
    static void completeRelease(Path root) throws IOException {
        if (Files.exists(root.resolve(STARTED))) {
            RecordDestruction.delete(root.resolve(STATE), REPLACED);
            FileReplacement.fsync(root);
            RecordDestruction.delete(root.resolve(STARTED), REPLACED);
        }
    }

    /** Closes the directory, and removes all traces of a first backup that has failed. */
    public void abandon() throws IOException {
        close();
        if (Files.notExists(current)
                && Files.notExists(next)
                && Files.notExists(root.resolve(MetaProperties.FILE_NAME))) {
            RecordDestruction.delete(root.resolve(STATE), REPLACED);
            if (createdRoot && children(root).isEmpty()) {
                RecordDestruction.delete(root, REPLACED);
            }
        }
    }

    /** A backup has the broker's secrets. */
    public static void createPrivately(Path root, Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            if (!directory.equals(root)) {
                createPrivately(root, FileReplacement.directoryOf(directory));
            }
            Files.createDirectory(directory, OwnerOnly.directory(directory));
        }
    }

    static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
