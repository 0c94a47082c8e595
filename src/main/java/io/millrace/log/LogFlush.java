package io.millrace.log;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.LogFiles;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.wal.WalEntry;
import io.millrace.log.wal.WalTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One flush of a log: the records between two positions, with their directory entries, indexes and snapshots.
 * Immutable; {@link #fsync} runs on one thread while the owner keeps appending after {@link #end}.
 */
final class LogFlush implements FlushTicket {
    private static final Logger LOG = LoggerFactory.getLogger(LogFlush.class);

    private final LogState state;
    private final FlushHealth health;
    private final List<LogSegment> dirty;
    private final LogPosition from;
    private final LogPosition end;
    private final long truncations;
    private final @Nullable WalEntry walEntry;
    private final @Nullable WalTarget walTarget;

    /**
     * Creates a flush of the {@code dirty} segments, which hold the bytes from {@code from} to {@code end}. The list
     * may be empty.
     */
    LogFlush(LogState state, FlushHealth health, List<LogSegment> dirty, LogPosition from, LogPosition end) {
        this.state = state;
        this.health = health;
        this.dirty = dirty;
        this.from = from;
        this.end = end;
        this.truncations = state.truncations();
        this.walEntry =
                dirty.isEmpty() || health.hasFsyncFailed() ? null : state.wal().entryFor(from, end);
        this.walTarget = dirty.isEmpty() ? null : state.wal().target();
    }

    @Override
    public @Nullable WalEntry walEntry() {
        return walEntry;
    }

    /** Returns whether the write-ahead log made the records durable, so that the segment was not fsynced. */
    boolean usedWal() {
        return walEntry != null && walEntry.isDurable();
    }

    /** Returns the target that this flush makes usable by fsyncing its segment. */
    @Nullable
    WalTarget walTarget() {
        return walTarget;
    }

    @Override
    public LogPosition end() {
        return end;
    }

    /** Returns the number of record bytes that this flush covers. */
    long sizeBytes() {
        long bytes = (long) end.position() - from.position();
        for (int i = 0; i < dirty.size() - 1; i++) {
            bytes += dirty.get(i).records().sizeBytes();
        }
        return bytes;
    }

    /** Returns whether this flush belongs to the log with the given state. */
    boolean belongsTo(LogState candidate) {
        return state == candidate;
    }

    long truncations() {
        return truncations;
    }

    @Override
    public void fsync() throws IOException {
        if (dirty.isEmpty()) {
            state.epochs().fsync(state.environment().opener()); // An epoch may have started after the last record.
            return;
        }
        boolean again = health.hasFsyncFailed();
        try {
            for (LogSegment segment : dirty) {
                fsync(segment, again);
            }
            state.fsyncNames(dirty, state.epochs().fsync(state.environment().opener()));
        } catch (IOException failed) {
            health.fsyncFailed(true);
            if (walTarget != null) {
                walTarget.close();
            }
            if (!again) {
                LOG.warn(
                        "{}: fsync failed in {} for offsets {} to {}; they remain unacknowledged and will be"
                                + " rewritten by the next flush. Cause: {}",
                        state.topicPartition(),
                        state.directory(),
                        from.offset(),
                        end.offset(),
                        failed.toString());
            }
            throw failed;
        }
        if (again) {
            health.fsyncFailed(false);
            LOG.info(
                    "{}: flushed offsets {} to {} after an earlier failure",
                    state.topicPartition(),
                    from.offset(),
                    end.offset());
        }
    }

    private void fsync(LogSegment segment, boolean again) throws IOException {
        SegmentFile records = segment.records();
        if (!records.retain()) {
            return; // The segment was deleted concurrently.
        }
        try {
            int failures = records.fsyncFailures();
            if (again) {
                rewriteUnflushed(segment);
            }
            records.fsync(false);
            records.markRepaired(failures);
            segment.indexes().transactions().fsync(records.opener());
            if (segment.baseOffset() != end.segmentBaseOffset()) {
                fsyncSealed(segment);
            }
        } catch (NoSuchFileException gone) {
            if (state.segments().contains(segment)) {
                throw gone;
            }
            LOG.debug("{} was deleted during its flush", records.path(), gone);
        } finally {
            records.release();
        }
    }

    /** Fsyncs the files that recovery after a power failure would otherwise have to rebuild. */
    private void fsyncSealed(LogSegment segment) throws IOException {
        segment.indexes().fsync(segment.records().opener());
        LogSegment next = state.segments().higher(segment.baseOffset());
        if (next != null) {
            try {
                FileReplacement.fsync(LogFiles.of(state.directory(), next.baseOffset(), LogFiles.SNAPSHOT));
            } catch (NoSuchFileException removed) {
                LOG.debug("{}: snapshot {} was already deleted", state.topicPartition(), next.baseOffset(), removed);
            }
        }
    }

    /** Rewrites the unflushed bytes to dirty their pages again, after checking that they are still intact. */
    private void rewriteUnflushed(LogSegment segment) throws IOException {
        SegmentFile records = segment.records();
        int first = segment.baseOffset() == from.segmentBaseOffset() ? from.position() : 0;
        int last = segment.baseOffset() == end.segmentBaseOffset() ? end.position() : records.sizeBytes();
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES);
        BatchCursor cursor = new BatchCursor(records, first, last, window);
        while (cursor.next()) {
            if (!cursor.crcIsValid()) {
                throw new IOException("The data at byte " + cursor.position() + " of " + records.path()
                        + " was lost before it was fsynced; restart the broker to truncate it");
            }
        }
        segment.failIfCorrupt(cursor);
        for (int at = first; at < last; at += window.capacity()) {
            window.clear().limit(Math.min(window.capacity(), last - at));
            synchronized (state.truncationLock) {
                if (state.truncations() != truncations) {
                    throw new IOException(records.path() + " was truncated while it was being rewritten");
                }
                records.readFully(window, at);
                records.rewrite(window.flip(), at);
            }
        }
    }
}
