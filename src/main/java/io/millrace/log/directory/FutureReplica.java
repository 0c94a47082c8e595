package io.millrace.log.directory;

import io.millrace.common.Invariants;
import io.millrace.common.TopicId;
import io.millrace.common.concurrent.Pacer;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogPosition;
import io.millrace.log.LogState;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The growing copy of a log that is moving to another log directory. As in Kafka, its directory is named {@code
 * <topic>-<n>.<id>-future}. Its segments are byte-identical to the source's.
 *
 * <p>Confined to one worker during {@link #catchUp}, then to the partition's owner for the final step. Any thread may
 * query progress or cancel. Invariant: the copy holds only bytes that the log has published.
 */
public final class FutureReplica {
    static final DestructionReason COPY = new DestructionReason.WorkingCopy("move between log directories");

    /** Holds the partition's name from the start of the move, so that the move can be resumed after a restart. */
    static final String PARTITION_FILE = "millrace-move";

    /** Marks the copy as complete. It holds the partition's name, which may be truncated in the directory name. */
    static final String COMPLETE_FILE = "millrace-move-complete";

    /** The most that the owner may copy in the final step, during which appends wait. */
    private static final long LAST_STEP_BYTES = 4 << 20;

    private final PartitionLog log;
    private final LogDirectory target;
    private final Path directory;
    private final Map<Long, CopiedSegment> copied = new HashMap<>();
    private final AtomicLong copiedBytes = new AtomicLong();
    private final long truncations;
    private volatile long endOffset;
    private volatile boolean cancelled;
    private volatile boolean complete;

    /** The copy progress of one segment. */
    private record CopiedSegment(LogSegment source, int bytes, boolean withIndexes) {}

    /** Creates an empty copy and its directory. */
    FutureReplica(PartitionLog log, LogDirectory target, Path directory) throws IOException {
        this.log = log;
        this.target = target;
        this.directory = directory;
        this.truncations = log.components().state().truncations();
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException leftover) {
            throw new IOException(directory + " already exists; remove it", leftover);
        }
        try {
            if (!log.topicId().equals(TopicId.ZERO)) {
                PartitionMetadataFile.write(directory, log.topicId()); // A purge must recognize an unfinished copy.
            }
            writeName(PARTITION_FILE);
        } catch (IOException failed) {
            RecordDestruction.deleteAfterFailure(directory, failed);
            throw failed;
        }
    }

    private void writeName(String file) throws IOException {
        byte[] name = log.topicPartition().toString().getBytes(StandardCharsets.UTF_8);
        FileReplacement.write(directory.resolve(file), ByteBuffer.wrap(name), FileReplacement.Durability.FULL);
    }

    public PartitionLog log() {
        return log;
    }

    /** Directory of {@code log.dirs} that the log moves to. */
    public Path target() {
        return target.path();
    }

    /** Bytes of records copied. Any thread. */
    public long sizeBytes() {
        return copiedBytes.get();
    }

    /** Returns the offset up to which the log has been copied. Any thread. */
    public long endOffset() {
        return endOffset;
    }

    /** Requests that copying stop. Any thread. */
    public void cancel() {
        cancelled = true;
    }

    public boolean isCancelled() {
        return cancelled;
    }

    /** Returns whether the copy is complete, so that crash recovery could switch to it. Any thread. */
    boolean isComplete() {
        return complete;
    }

    LogDirectory targetDirectory() {
        return target;
    }

    Path directory() {
        return directory;
    }

    /** Returns the bytes that remain to be copied. Any thread. */
    public long remainingBytes() {
        return log.sizeBytes() - copiedBytes.get();
    }

    /** Returns whether the remainder is small enough for the owner to copy. */
    boolean isNearlyCaughtUp() {
        return remainingBytes() <= LAST_STEP_BYTES;
    }

    /**
     * Copies and fsyncs the data that the log has published since the last call.
     *
     * @param maxBytes the most to copy
     * @throws IOException if either directory failed, or the move was canceled
     */
    public void catchUp(long maxBytes, Pacer pacer) throws IOException {
        failIfCancelled();
        long stopAtBytes = maxBytes > Long.MAX_VALUE / 2 ? Long.MAX_VALUE / 2 : copiedBytes.get() + maxBytes;
        LogState state = log.components().state();
        LogPosition logEnd = state.logEnd();
        List<LogSegment> segments = state.segments().list();
        dropDeletedSegments(segments);
        for (LogSegment segment : segments) {
            if (segment.baseOffset() <= logEnd.segmentBaseOffset()) {
                boolean active = segment.baseOffset() == logEnd.segmentBaseOffset();
                int whole = active ? logEnd.position() : segment.records().sizeBytes();
                int present = copied.getOrDefault(segment.baseOffset(), new CopiedSegment(segment, 0, false))
                        .bytes();
                int limit = (int) Math.min(whole, present + stopAtBytes - copiedBytes.get());
                copy(state, segment, limit, !active && limit == whole, pacer);
                if (limit < whole) {
                    return;
                }
            }
        }
        endOffset = logEnd.offset();
    }

    /** Copies the remaining records and state files and marks the copy as complete. Runs on the owner's context. */
    void complete() throws IOException {
        LogState state = log.components().state();
        if (state.truncations() != truncations) {
            throw new IOException(log.topicPartition() + " was truncated during the move; request the move again");
        }
        log.components().prepareChange();
        if (log.corruption().gap().isPresent()) {
            throw new IOException(
                    log.topicPartition() + " is missing a segment; request the move again when the replica is in sync");
        }
        state.segments().active().persistIndexes();
        state.fsyncTransactionIndex();
        state.snapshotEvictedProducers();
        catchUp(Long.MAX_VALUE, Pacer.NONE);
        for (LogSegment segment : state.segments().list()) {
            CopiedSegment copy = Objects.requireNonNull(copied.get(segment.baseOffset()), "segment not copied");
            Invariants.check(
                    copy.source() == segment
                            && copy.bytes() == segment.records().sizeBytes(),
                    "segment %d was not copied completely",
                    segment.baseOffset());
            copyIndexes(segment, copy);
        }
        copyState(state.directory());
        FileReplacement.fsync(target()); // The source is renamed next, so the name of the copy must be durable.
        writeName(COMPLETE_FILE);
        complete = true;
    }

    private void dropDeletedSegments(List<LogSegment> segments) throws IOException {
        Set<LogSegment> present = new HashSet<>(segments);
        for (CopiedSegment copy : List.copyOf(copied.values())) {
            if (!present.contains(copy.source())) {
                for (String suffix : LogFiles.SEGMENT_SUFFIXES) {
                    RecordDestruction.delete(
                            LogFiles.of(directory, copy.source().baseOffset(), suffix), COPY);
                }
                copied.remove(copy.source().baseOffset());
                copiedBytes.addAndGet(-copy.bytes());
            }
        }
    }

    private void copy(LogState state, LogSegment segment, int limit, boolean sealed, Pacer pacer) throws IOException {
        CopiedSegment known = copied.getOrDefault(segment.baseOffset(), new CopiedSegment(segment, 0, false));
        if (known.bytes() < limit || !copied.containsKey(segment.baseOffset())) {
            if (!segment.records().retain()) {
                return; // Deleted concurrently; the next pass will not list it.
            }
            try {
                append(segment, known.bytes(), limit, pacer);
            } catch (NoSuchFileException renamed) {
                if (state.segments().contains(segment)) {
                    throw renamed;
                }
                return;
            } finally {
                segment.records().release();
            }
            known = new CopiedSegment(segment, limit, false);
        }
        if (sealed) {
            copyIndexes(segment, known);
        }
    }

    /** Records its progress at each step, so that a partial copy is dropped too if the segment is deleted. */
    private void append(LogSegment segment, int from, int limit, Pacer pacer) throws IOException {
        copied.put(segment.baseOffset(), new CopiedSegment(segment, from, false));
        Path file = targetPath(segment.records().path());
        endOffset = Math.max(endOffset, segment.baseOffset());
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            RecordDestruction.truncate(out, file, from, COPY);
            out.position(from);
            long position = from;
            while (position < limit) {
                failIfCancelled();
                long count = segment.records().transferTo(position, Math.min(pacer.stepBytes(), limit - position), out);
                if (count <= 0) {
                    throw new IOException(
                            segment.records().path() + " ends at byte " + position + ", expected " + limit);
                }
                position += count;
                copiedBytes.addAndGet(count);
                copied.put(segment.baseOffset(), new CopiedSegment(segment, (int) position, false));
                if (position < limit) {
                    out.force(false);
                    pacer.pause();
                }
            }
            out.force(true);
        }
    }

    private void failIfCancelled() throws IOException {
        if (cancelled) {
            throw new IOException("the move of " + log.topicPartition() + " to " + target() + " was canceled");
        }
    }

    /** Copies the indexes. A missing one is rebuilt by a later reader. */
    private void copyIndexes(LogSegment segment, CopiedSegment known) throws IOException {
        if (known.withIndexes()) {
            return;
        }
        for (Path path : segment.indexes().paths()) {
            copyIfExists(path);
        }
        Path records = segment.records().path();
        FileTime modified;
        try {
            modified = Files.getLastModifiedTime(records);
        } catch (NoSuchFileException deleted) {
            return; // The next pass drops the copy.
        }
        Files.setLastModifiedTime(targetPath(records), modified);
        copied.put(segment.baseOffset(), new CopiedSegment(segment, known.bytes(), true));
    }

    /** Copies the producer snapshots, the leader epochs, the topic ID and the marker for offset gaps. */
    private void copyState(Path home) throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(LogFiles.SNAPSHOT)
                        || name.equals(PartitionMetadataFile.FILE_NAME)
                        || name.equals(OffsetGapMarker.FILE_NAME)
                        || name.equals(LeaderEpochCache.FILE_NAME)) {
                    copyIfExists(file);
                }
            }
        }
    }

    private void copyIfExists(Path file) throws IOException {
        Path copy = targetPath(file);
        RecordDestruction.delete(copy, COPY);
        try {
            Files.copy(file, copy);
            FileReplacement.fsync(copy);
        } catch (NoSuchFileException missing) {
            RecordDestruction.delete(copy, COPY);
        }
    }

    /** Retention and compaction can rename a segment's files at any time. Their copies keep the original names. */
    private Path targetPath(Path file) {
        return directory.resolve(file.getFileName().toString().replace(LogFiles.DELETED, ""));
    }
}
