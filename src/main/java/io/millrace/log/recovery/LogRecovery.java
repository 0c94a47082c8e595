package io.millrace.log.recovery;

import io.millrace.common.TopicPartition;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogEnvironment;
import io.millrace.log.LogRebuild;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.salvage.RecordSalvager;
import io.millrace.log.salvage.UnsyncedTail;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentIndexes;
import io.millrace.log.segment.TimeIndex;
import io.millrace.log.segment.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a log after an unclean shutdown. Validates every batch after the recovery point and truncates the log at the
 * first torn or corrupt one. Data before the recovery point was fsynced and is not read.
 *
 * <p>Confined to the loading worker.
 */
final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private final TopicPartition topicPartition;
    private final Path directory;
    private final LogEnvironment environment;
    private final LeaderEpochCache epochs;
    private final BatchCheck batches;
    private final long recoveryPoint;
    private final Gaps gaps;
    private final ByteBuffer window;
    private final RecordSalvager salvager;

    /** Where offsets may be missing without a loss. */
    enum Gaps {
        NONE,
        WITHIN_SEGMENTS,
        ANYWHERE
    }

    LogRecovery(
            TopicPartition topicPartition,
            Path directory,
            LogEnvironment environment,
            LeaderEpochCache epochs,
            long recoveryPoint,
            Gaps gaps,
            ByteBuffer window) {
        this.topicPartition = topicPartition;
        this.directory = directory;
        this.environment = environment;
        this.epochs = epochs;
        this.batches = new BatchCheck(recoveryPoint, gaps, Optional.of(epochs));
        this.recoveryPoint = recoveryPoint;
        this.gaps = gaps;
        this.window = window;
        this.salvager = new RecordSalvager(environment.setAside(), topicPartition, directory);
    }

    /**
     * The recovered log, which is durable. The last segment is active.
     *
     * @param corrupt whether data that had once been durable was truncated
     * @param torn whether data that had never been fsynced was truncated
     */
    record Recovered(List<LogSegment> segments, long nextOffset, boolean corrupt, boolean torn) {}

    Recovered recover(List<LogSegment> segments) throws IOException {
        int first = segments.size() - 1;
        while (first > 0 && segments.get(first).baseOffset() > recoveryPoint) {
            first--;
        }
        for (int i = first; true; i++) {
            LogSegment segment = segments.get(i);
            boolean last = i == segments.size() - 1;
            Scan scan = scan(segment, segments.subList(i + 1, segments.size()));
            if (scan.corruption() == null
                    && !last
                    && scan.nextOffset() > segments.get(i + 1).baseOffset()) {
                throw overlap(segment.records().path(), scan.nextOffset());
            }
            if (scan.corruption() != null || last) {
                fsync(segment, scan);
                return new Recovered(
                        segments.subList(0, i + 1),
                        scan.nextOffset(),
                        scan.corruption() != null && !scan.torn(),
                        scan.torn());
            }
            segment.sealRebuilt();
            fsync(segment, scan);
            segment.indexes().fsync(environment.opener());
        }
    }

    static IOException overlap(Path segment, long endOffset) {
        return new IOException("Segment " + segment + " overlaps the next segment, up to offset " + endOffset
                + "; restore the replica or delete the partition");
    }

    /** Data after the recovery point may be only in the page cache. Data before it needs no second fsync. */
    private void fsync(LogSegment segment, Scan scan) throws IOException {
        if (scan.truncated() || scan.nextOffset() > recoveryPoint) {
            segment.records().fsync(false);
        }
    }

    /**
     * The result of recovering one segment.
     *
     * @param truncated whether the file was truncated, which can also happen without corruption
     * @param torn whether the corruption is a torn write of unsynced batches, as left by a power failure
     */
    private record Scan(
            long nextOffset,
            boolean truncated,
            boolean torn,
            @Nullable String corruption) {}

    /**
     * Scans a segment to its end. If the log ends in it, removes the rest of it and the later segments. */
    private Scan scan(LogSegment segment, List<LogSegment> later) throws IOException {
        OptionalLong due = later.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(later.get(0).baseOffset());
        SegmentFile records = segment.records();
        TimeIndex.Entry timeBeforeCrash = lastTimeIfReadable(segment);
        int from = trustedPosition(segment);
        TimeIndex.Entry lastTime = segment.indexes().lastTime();
        segment.activate();
        if (from > 0) {
            segment.resume(LogRebuild.firstTimestampMs(segment, window), lastTime.timestampMs(), lastTime.offset());
        }
        BatchCursor cursor = new BatchCursor(records, from, records.sizeBytes(), window);
        long nextOffset = segment.baseOffset();
        String damage = null;
        boolean replaced = false;
        while (damage == null && cursor.next()) {
            damage = batches.check(cursor, nextOffset);
            if (damage == null) {
                replaced |= LogRebuild.contradicts(cursor.batch(), timeBeforeCrash);
                segment.indexBatch(cursor.batch(), cursor.position());
                recordEpoch(cursor.batch());
                nextOffset = cursor.batch().nextOffset();
            }
        }
        if (replaced) {
            LogRebuild.logForeignIndexes(segment);
        }
        boolean foreign = damage != null && isStartOfOtherSegment(cursor, segment);
        if (foreign) {
            MissingRecordsMarker.write(directory, segment.baseOffset());
        }
        boolean prepared = damage == null && cursor.corruption() != null && isPreallocatedTail(cursor, nextOffset, due);
        damage = damage == null && !prepared ? cursor.corruption() : damage;
        if (damage == null && endsBefore(due, nextOffset)) {
            salvager.remove(later, "the log ended at offset " + nextOffset + " after a crash, before these segments");
            truncateTransactionIndex(segment, nextOffset);
            return new Scan(nextOffset, false, false, "the next segment starts at offset " + due.getAsLong());
        }
        // If another segment follows, a torn write is indistinguishable from corruption and counts as such.
        boolean torn = damage != null
                && !foreign
                && due.isEmpty()
                && nextOffset >= recoveryPoint
                && UnsyncedTail.startsAt(records, cursor.position(), nextOffset);
        DestructionReason uncommitted = new DestructionReason.UncommittedTail(cursor.position());
        if (prepared) {
            records.truncateTo(cursor.position(), uncommitted);
        } else if (damage != null) {
            LOG.warn(
                    "{}: truncating at offset {}, byte {} of {}, and discarding {} bytes{}: {}",
                    topicPartition,
                    nextOffset,
                    cursor.position(),
                    records.path().getFileName(),
                    records.sizeBytes() - cursor.position(),
                    torn ? " that had not been fsynced" : "",
                    damage);
            if (torn) {
                records.truncateTo(cursor.position(), uncommitted);
            } else {
                salvager.truncate(records, cursor.position(), nextOffset, damage, later);
            }
        }
        truncateTransactionIndex(segment, nextOffset);
        return new Scan(nextOffset, prepared || damage != null, torn, damage);
    }

    /**
     * Returns whether a rejected batch proves a loss, even after the recovery point. A torn write can change a base offset without
     * breaking the checksum, but only at a page boundary, which the first header of a file does not cross.
     */
    private boolean isStartOfOtherSegment(BatchCursor cursor, LogSegment segment) throws IOException {
        long offset = cursor.batch().baseOffset();
        boolean misplaced = gaps == Gaps.NONE ? offset != segment.baseOffset() : offset < segment.baseOffset();
        return cursor.position() == 0 && misplaced && cursor.crcIsValid();
    }

    /** The entry only serves a warning, so an index that cannot be read must not fail the recovery that replaces it. */
    private static TimeIndex.Entry lastTimeIfReadable(LogSegment segment) {
        try {
            segment.indexes().activate();
            return segment.indexes().lastTime();
        } catch (IOException unreadable) {
            LOG.warn("Cannot read the indexes of {}: {}", segment.records().path(), unreadable.toString());
            return new TimeIndex.Entry(RecordBatch.NO_TIMESTAMP, segment.baseOffset());
        }
    }

    /**
     * Returns whether a power failure has kept the next segment but not the last batches of this one. A follower that continued after the
     * gap would never fetch them. Gaps below the recovery point are left to {@link SegmentGapDetector}, and a log that may have gaps
     * fsyncs a segment before it creates the next.
     */
    private boolean endsBefore(OptionalLong due, long nextOffset) throws IOException {
        boolean gap = gaps != Gaps.ANYWHERE
                && due.isPresent()
                && due.getAsLong() > recoveryPoint
                && nextOffset < due.getAsLong();
        // The segments after a deleted one may hold the only copy of acknowledged records.
        return gap && !MissingRecordsMarker.read(directory).equals(OptionalLong.of(nextOffset));
    }

    /**
     * Returns whether the batches are followed only by preallocated space, which is not corruption. That space cannot
     * hide an acknowledged record: the fsync before the acknowledgment persisted all of its pages, and zeros are never
     * written over records.
     *
     * <p>If the fsync of a group commit had not returned, any subset of its pages may have been persisted. A missing
     * page reads as zeros, so its batch fails the checksum. This holds only if the space contained nothing but zeros:
     * the checksum excludes offset and length, so the rest of an old batch could complete the head of a new one. For
     * this reason the files of deleted segments are never recycled.
     *
     * <p>A segment other than the last must end exactly where the next one starts, because it was trimmed before any
     * later record was written.
     */
    private static boolean isPreallocatedTail(BatchCursor cursor, long nextOffset, OptionalLong due)
            throws IOException {
        return (due.isEmpty() || due.getAsLong() == nextOffset) && cursor.onlyZerosLeft();
    }

    /**
     * Uses the index to find the position of a valid batch at or before the recovery point, or 0 if there is none. Only
     * the index entries before that position are kept.
     */
    private int trustedPosition(LogSegment segment) throws IOException {
        SegmentIndexes indexes = segment.indexes();
        if (recoveryPoint > segment.baseOffset()) {
            indexes.activate();
            indexes.truncateTo(recoveryPoint);
            int position = indexes.positionOf(recoveryPoint, segment.records());
            if (position > 0 && position < segment.records().sizeBytes() && isValid(segment, position)) {
                return position;
            }
        }
        indexes.clear();
        return 0;
    }

    private boolean isValid(LogSegment segment, int position) throws IOException {
        BatchCursor cursor =
                new BatchCursor(segment.records(), position, segment.records().sizeBytes(), window);
        return cursor.next()
                && cursor.batch().baseOffset() > segment.baseOffset()
                && cursor.batch().lastOffset() == segment.indexes().lastIndexedOffset()
                && cursor.crcIsValid();
    }

    private void recordEpoch(RecordBatch batch) throws IOException {
        if (batch.leaderEpoch() >= 0
                && batch.leaderEpoch() > epochs.latestEpoch().orElse(-1)) {
            epochs.assignRecovered(batch.leaderEpoch(), batch.baseOffset());
        }
    }

    /** Truncates the transaction index to the remaining data. A corrupt index is rebuilt. */
    private void truncateTransactionIndex(LogSegment segment, long nextOffset) throws IOException {
        TransactionIndex transactions = segment.indexes().transactions();
        Optional<String> damage = transactions.corruption();
        if (damage.isPresent()) {
            LOG.warn(
                    "{}: rebuilding {}, which {}",
                    topicPartition,
                    transactions.file().getFileName(),
                    damage.get());
            transactions.deleteIfExists();
            LogFiles.removeSnapshotsAfter(directory, segment.baseOffset());
        } else {
            transactions.truncateTo(nextOffset);
        }
    }
}
