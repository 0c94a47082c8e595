package io.millrace.feature.backup.source;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.concurrent.Pacer;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.partition.HostedPartitions;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that one backup reads from this broker. Built by {@link SnapshotCapture}, and then confined to the backup lane. */
final class Snapshot {
    private static final Logger log = LoggerFactory.getLogger(Snapshot.class);

    /** Each deleted segment that a snapshot keeps needs a file descriptor. */
    private static final int MAX_HELD_SEGMENTS = 1_000;

    /** @param location a path in the log directory whose budget a read uses */
    record Entry(String name, Path location, SnapshotFile file) {}

    private final List<Entry> entries = new ArrayList<>();
    private Optional<RunningBackup> coordinated = Optional.empty();
    private long lastUsedMs;

    List<Entry> entries() {
        return entries;
    }

    void add(String name, Path location, SnapshotFile file) {
        entries.add(new Entry(name, location, file));
    }

    /** Adds the matching files of a directory, if it exists. See {@link SnapshotFile.Stored} for {@code writeOnce}. */
    void addStored(String name, Path directory, Predicate<String> matches, boolean writeOnce) throws IOException {
        for (Path file : children(directory)) {
            if (matches.test(String.valueOf(file.getFileName())) && !Files.isDirectory(file)) {
                add(name + "/" + file.getFileName(), file, SnapshotFile.Stored.of(file, writeOnce));
            }
        }
    }

    static List<Path> children(Path directory) throws IOException {
        List<Path> children = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory)) {
                found.forEach(children::add);
            }
        }
        return children;
    }

    /** Removes the segments that have been cut off. */
    void removeCutSegments() {
        entries.removeIf(entry -> entry.file() instanceof SnapshotFile.Segment part
                && part.segment().isCutOff());
    }

    /** Returns the whole backup, if this broker coordinates it. */
    Optional<RunningBackup> coordinated() {
        return coordinated;
    }

    void coordinate(RunningBackup backup) {
        coordinated = Optional.of(backup);
    }

    long lastUsedMs() {
        return lastUsedMs;
    }

    void onUsed(long nowMs) {
        lastUsedMs = nowMs;
    }

    /**
     * Reads a range in steps, and pauses after each as the budget requires. The steps fill the buffer, and start over when it is full.
     */
    Outcome<Boolean> read(
            BackupMessages.Range range, BackgroundBudget budget, ByteBuffer buffer, Consumer<ByteBuffer> reader) {
        Entry entry = entries.get(range.file());
        Pacer pacer = budget.pacerFor(entry.location());
        try {
            for (int done = 0; done < range.length(); ) {
                int at = done % buffer.capacity();
                ByteBuffer step = buffer.slice(
                        at, Math.min(Pacer.STEP_BYTES, Math.min(buffer.capacity() - at, range.length() - done)));
                entry.file().read(step, range.position() + done);
                done += step.position();
                if (step.hasRemaining()) {
                    throw new EOFException("it ends at byte " + (range.position() + done));
                }
                reader.accept(step.flip());
                pacer.pause();
            }
            return Outcome.done(true);
        } catch (IOException failed) {
            return readError(entry.name(), failed);
        }
    }

    static <T> Outcome<T> readError(String what, IOException cause) {
        return cause instanceof NoSuchFileException gone
                ? Outcome.refused(
                        Reason.NODE_NOT_AVAILABLE,
                        gone.getFile()
                                + " was deleted or changed before it was copied. A backup keeps deleted segments only while they"
                                + " are few and the broker has enough free disk space.")
                : Outcome.refused(
                        Reason.STORAGE_ERROR,
                        "Cannot read " + what + ": " + FileErrorMessages.describe(cause)
                                + ". Check the broker's disk.");
    }

    /** Gives up the deleted segments if the broker needs their space or descriptors. The backup may not need them. */
    void yieldResources(HostedPartitions partitions) {
        List<SnapshotFile.Segment> held =
                segments().filter(segment -> segment.isHeld(partitions)).toList();
        held.stream()
                .filter(segment ->
                        held.size() > MAX_HELD_SEGMENTS || segment.segment().isLowOnDiskSpace())
                .forEach(Snapshot::release);
    }

    void close() {
        segments().forEach(Snapshot::release);
    }

    private Stream<SnapshotFile.Segment> segments() {
        return entries.stream()
                .map(Entry::file)
                .filter(SnapshotFile.Segment.class::isInstance)
                .map(SnapshotFile.Segment.class::cast);
    }

    private static void release(SnapshotFile.Segment segment) {
        try {
            segment.segment().release();
        } catch (IOException failed) {
            log.warn("Cannot close {}: {}", segment.segment().name(), failed.toString());
        }
    }
}
