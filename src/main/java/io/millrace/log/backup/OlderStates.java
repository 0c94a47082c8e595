package io.millrace.log.backup;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.file.OwnerOnly;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The earlier states of a backup. Each is a complete backup in a subdirectory of {@value #DIRECTORY}, whose files are hard links where the
 * file system has them. A state is built and removed under another name, so it is never seen incomplete. Confined to the holder of the backup's lock.
 */
public record OlderStates(BackupDirectory backup) {
    static final String DIRECTORY = "millrace.older";

    private static final String INCOMPLETE = "incomplete";
    private static final DestructionReason EXPIRED = new DestructionReason.WorkingCopy("older state of a backup");
    private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z");
    private static final DateTimeFormatter NAME_FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A backup and its instant. */
    public record State(Path root, long timeMs) {}

    /** Returns the states other than the latest, the newest first. */
    public List<State> list() throws IOException {
        long latestMs = backup.manifest().map(Manifest::timeMs).orElse(-1L);
        return all().stream().filter(state -> state.timeMs() != latestMs).toList();
    }

    private List<State> all() throws IOException {
        return in(backup.root());
    }

    /** Returns the states in a directory, the newest first, whatever has become of its latest state. */
    public static List<State> in(Path root) throws IOException {
        Path directory = root.resolve(DIRECTORY);
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(child -> NAME.matcher(nameOf(child)).matches())
                    .map(child -> new State(
                            child,
                            Instant.from(NAME_FORMAT.parse(nameOf(child))).toEpochMilli()))
                    .sorted(Comparator.comparingLong(State::timeMs).reversed())
                    .toList();
        }
    }

    private static String nameOf(Path child) {
        return String.valueOf(child.getFileName());
    }

    private Path directory() {
        return backup.root().resolve(DIRECTORY);
    }

    /** Adds the latest state. Call after {@link BackupDirectory#beginUpdate}, and before any file is changed. */
    public void retain(Manifest manifest) throws IOException {
        Path state = directory().resolve(NAME_FORMAT.format(Instant.ofEpochMilli(manifest.timeMs())));
        if (Files.exists(state)) {
            return;
        }
        Path draft = directory().resolve(INCOMPLETE);
        RecordDestruction.delete(draft, EXPIRED);
        Path manifests = draft.resolve(BackupDirectory.STATE);
        BackupDirectory.createPrivately(backup.root(), manifests);
        Set<Path> directories = new HashSet<>(List.of(draft));
        FreeSpace space = backup.space();
        long remainingBytes = manifest.sizeBytes();
        for (Manifest.Entry entry : manifest.files()) {
            Path file = backup.locate(entry.name());
            if (Files.exists(file)) { // Otherwise it has been deleted to be repaired, and this state lacks it.
                Path link = draft.resolve(entry.name());
                BackupDirectory.createPrivately(draft, FileReplacement.directoryOf(link));
                share(file, link, space, remainingBytes);
                for (Path parent = link; directories.add(FileReplacement.directoryOf(parent)); ) {
                    parent = FileReplacement.directoryOf(parent);
                }
            }
            remainingBytes -= entry.sizeBytes();
        }
        Files.createFile(manifests.resolve(BackupDirectory.LOCK));
        manifest.write(manifests.resolve(BackupDirectory.MANIFEST));
        for (Path directory : directories) {
            FileReplacement.fsync(directory);
        }
        FileReplacement.move(draft, state);
        FileReplacement.fsync(backup.root());
    }

    /** Where one link fails, the remaining files will be copied too. */
    private static void share(Path file, Path link, FreeSpace space, long remainingBytes) throws IOException {
        try {
            Files.createLink(link, file.toRealPath());
        } catch (UnsupportedOperationException | FileSystemException noLinks) {
            space.require(remainingBytes);
            SharedFiles.copyPrefix(file, Files.size(file), Files.createFile(link, OwnerOnly.file(link)), space);
        }
    }

    /**
     * Removes all but the newest states, and what a failed update has left.
     *
     * @return why a state could not be removed now, for each such state
     */
    public List<String> keepOnly(int count) throws IOException {
        List<State> removed = new ArrayList<>(all());
        removed.removeAll(list().stream().limit(count).toList());
        Path draft = directory().resolve(INCOMPLETE);
        RecordDestruction.delete(draft, EXPIRED);
        List<String> busy = new ArrayList<>();
        for (State state : removed) {
            try {
                if (BackupDirectory.isBackup(state.root())) {
                    BackupDirectory.openExclusively(state.root()).close();
                    FileReplacement.move(state.root(), draft);
                    RecordDestruction.delete(draft, EXPIRED);
                }
            } catch (BackupException inUse) {
                busy.add("The older state " + state.root() + " is being read, so a later backup will remove it.");
            }
        }
        if (Files.isDirectory(directory())
                && BackupDirectory.children(directory()).isEmpty()) {
            RecordDestruction.delete(directory(), EXPIRED);
        }
        return busy;
    }
}
