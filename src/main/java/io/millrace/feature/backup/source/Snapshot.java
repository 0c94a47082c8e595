package io.millrace.feature.backup.source;

import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.concurrent.Pacer;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.partition.HostedPartitions;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that one backup reads. Built by {@link SnapshotCapture}, and then confined to the backup lane. */
final class Snapshot {
    private static final Logger log = LoggerFactory.getLogger(Snapshot.class);

    /** Each deleted segment that a snapshot keeps needs a file descriptor. */
    private static final int MAX_HELD_SEGMENTS = 1_000;

    /** @param location a path in the log directory whose budget a read uses */
    record Entry(String name, Path location, SnapshotFile file) {}

    private final long timeMs;
    private final List<Entry> entries = new ArrayList<>();
    private boolean hasSecrets;
    private long lastUsedMs;

    Snapshot(long timeMs) {
        this.timeMs = timeMs;
    }

    long timeMs() {
        return timeMs;
    }

    List<Entry> entries() {
        return entries;
    }

    boolean hasSecrets() {
        return hasSecrets;
    }

    void onSecretAdded() {
        hasSecrets = true;
    }

    long lastUsedMs() {
        return lastUsedMs;
    }

    void onUsed(long nowMs) {
        lastUsedMs = nowMs;
    }

    /** Passes a range of a file on in steps, and pauses after each as the budget requires. */
    void read(int index, long position, int length, BackgroundBudget budget, Consumer<ByteBuffer> reader) {
        if (index < 0
                || index >= entries.size()
                || position > entries.get(index).file().sizeBytes() - length) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "The backup has no file " + index + " with " + length + " bytes at position " + position + ".");
        }
        Entry entry = entries.get(index);
        Pacer pacer = budget.pacerFor(entry.location());
        ByteBuffer step = ByteBuffer.allocate(Math.min(length, Pacer.STEP_BYTES));
        try {
            for (int done = 0; done < length; done += step.limit()) {
                entry.file().read(step.clear().limit(Math.min(step.capacity(), length - done)), position + done);
                if (step.hasRemaining()) {
                    throw new EOFException("it ends at byte " + (position + done + step.position()));
                }
                reader.accept(step.flip());
                pacer.pause();
            }
        } catch (IOException failed) {
            throw readError(entry.name(), failed);
        }
    }

    static RequestRejectedException readError(String what, IOException cause) {
        return cause instanceof NoSuchFileException gone
                ? new RequestRejectedException(
                        ProblemCode.RETRIABLE,
                        gone.getFile()
                                + " was deleted or changed before it was copied. A backup keeps deleted segments only while they"
                                + " are few and the broker has enough free disk space.")
                : new RequestRejectedException(
                        ProblemCode.BROKER_ERROR,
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
