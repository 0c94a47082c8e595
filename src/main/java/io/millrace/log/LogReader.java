package io.millrace.log;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.CorruptBatchException;
import io.millrace.log.segment.FileSlice;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.LogSegments;
import io.millrace.log.segment.RecentBatches;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log's segments by offset.
 *
 * <p>Thread-safe because it is read-only: it uses the published segment array and never reads past the bound that its
 * caller obtained from the owner. It retries if a segment is deleted concurrently.
 */
final class LogReader {
    /** A segment can disappear only once per deletion or compaction, so more attempts than this indicate a fault. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Outcome<RecordSlice> EMPTY = Outcome.done(RecordSlice.EMPTY);

    private final LogState state;
    private final LogSegments segments;

    LogReader(LogState state) {
        this.state = state;
        this.segments = state.segments();
    }

    /** As {@link PartitionLog#read}. */
    Outcome<RecordSlice> read(long offset, int maxBytes, LogPosition upperBound, boolean minOneBatch)
            throws IOException {
        LogPosition end = state.logEnd();
        if (offset < state.logStartOffset() || offset > end.offset()) {
            return outOfRange(offset);
        }
        if (offset >= upperBound.offset()) {
            return EMPTY;
        }
        try {
            Outcome<RecordSlice> found = slice(offset, maxBytes, upperBound, minOneBatch);
            return found == null ? outOfRange(offset) : found;
        } catch (CorruptBatchException broken) {
            Optional<CorruptionTracker.Finding> damage = state.corruption().firstFinding();
            if (damage.isEmpty()) {
                throw broken;
            }
            return corruptionError(offset, damage.get().corruption());
        } catch (IOException unreadable) {
            Optional<CorruptionTracker.Finding> damage = state.corruption().firstFinding();
            if (damage.isPresent() && damage.get().segment() == segments.floor(offset)) {
                return corruptionError(offset, damage.get().corruption());
            }
            state.corruption().requestFileCheck();
            throw unreadable;
        }
    }

    private Outcome<RecordSlice> outOfRange(long offset) {
        if (state.isClosed()) {
            return Outcome.refused(
                    OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "The log of " + state.topicPartition()
                            + " is closed: it was deleted or the broker is shutting down.");
        }
        return Outcome.refused(
                OperationError.Reason.OFFSET_OUT_OF_RANGE,
                "Offset " + offset + " is out of range for " + state.topicPartition() + ", which has offsets "
                        + state.logStartOffset() + " to " + state.logEnd().offset() + " (exclusive).");
    }

    /** Returns null if the segment that contains {@code offset} has been deleted. */
    private @Nullable Outcome<RecordSlice> slice(long offset, int maxBytes, LogPosition bound, boolean minOneBatch)
            throws IOException {
        return search(
                offset,
                bound,
                (segment, place, limit) -> {
                    int position = RecentBatches.position(place);
                    int firstBytes = RecentBatches.sizeBytes(place);
                    int sizeBytes = Math.min(maxBytes, limit - position);
                    if (sizeBytes < firstBytes) {
                        if (!minOneBatch) {
                            return EMPTY;
                        }
                        sizeBytes = firstBytes;
                    }
                    return segment.verified().contains(position, position + sizeBytes)
                            ? openSlice(segment, place, sizeBytes)
                            : openVerifiedSlice(segment, offset, place, sizeBytes, limit);
                },
                EMPTY);
    }

    private static Outcome<RecordSlice> openSlice(LogSegment segment, long place, int sizeBytes) {
        segment.records().retain();
        return Outcome.done(new FileSlice(
                segment.records(), RecentBatches.position(place), sizeBytes, RecentBatches.sizeBytes(place)));
    }

    /** Verifies bytes that this process did not write before serving them for the first time. */
    private Outcome<RecordSlice> openVerifiedSlice(
            LogSegment segment, long offset, long place, int sizeBytes, int limit) throws IOException {
        int position = RecentBatches.position(place);
        SegmentVerifier audit = new SegmentVerifier(state, segment, limit);
        int context = segment.indexes().positionOf(Math.max(offset - 1, segment.baseOffset()), segment.records());
        LogCorruption found = audit.check(Math.min(context, position), position, position + sizeBytes);
        if (found == null) {
            return openSlice(segment, place, sizeBytes);
        }
        Optional<LogCorruption> damage = state.corruption().confirm(segment);
        if (audit.validEnd() > position) {
            return openSlice(segment, place, Math.min(sizeBytes, audit.validEnd() - position));
        }
        return damage.isPresent() ? corruptionError(offset, damage.get()) : EMPTY;
    }

    private Outcome<RecordSlice> corruptionError(long offset, LogCorruption logCorruption) {
        return Outcome.refused(
                OperationError.Reason.CORRUPT_MESSAGE,
                "Cannot read offset " + offset + " of " + state.topicPartition() + ": " + logCorruption.describe()
                        + ". Restore the file, or resume after the corrupt records. Deleting the records up to that"
                        + " point allows the file to be removed.");
    }

    /** Returns the position of the batch that contains {@code offset}, or the log end for the log end offset. */
    Optional<LogPosition> locate(long offset) throws IOException {
        LogPosition end = state.logEnd();
        if (offset == end.offset()) {
            return Optional.of(end);
        }
        if (offset < state.logStartOffset() || offset > end.offset()) {
            return Optional.empty();
        }
        LogPosition found = search(
                offset,
                end,
                (segment, place, limit) -> new LogPosition(offset, segment.baseOffset(), RecentBatches.position(place)),
                end);
        return Optional.ofNullable(found);
    }

    private <T> @Nullable T search(long offset, LogPosition bound, Visitor<T> visitor, T nothing) throws IOException {
        for (int round = 0; round < MAX_ATTEMPTS; round++) {
            LogSegment segment = segments.floor(offset);
            if (segment == null) {
                return null;
            }
            @Nullable T found = searchFrom(segment, offset, bound, visitor, nothing);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Returns null if a segment was deleted concurrently. */
    private <T> @Nullable T searchFrom(LogSegment first, long offset, LogPosition bound, Visitor<T> visitor, T nothing)
            throws IOException {
        LogSegment segment = first;
        while (segment != null && segment.baseOffset() <= bound.segmentBaseOffset()) {
            if (!segment.records().retain()) {
                return null;
            }
            try {
                int limit = limitIn(segment, bound);
                long place = segment.find(offset, limit);
                if (place != RecentBatches.UNKNOWN) {
                    return visitor.at(segment, place, limit);
                }
            } catch (NoSuchFileException renamed) {
                if (segments.contains(segment)) {
                    throw renamed;
                }
                return null;
            } catch (CorruptBatchException broken) {
                state.corruption().confirm(segment);
                throw broken;
            } finally {
                segment.records().release();
            }
            segment = segments.next(segment);
        }
        return nothing;
    }

    /** Returns where a read of the segment must end. Compaction may have replaced the bound's segment since the bound was taken. */
    private int limitIn(LogSegment segment, LogPosition bound) throws IOException {
        int sizeBytes = segment.records().sizeBytes();
        if (!segment.isCompactionOutput()) {
            return segment.baseOffset() == bound.segmentBaseOffset() ? bound.position() : sizeBytes;
        }
        LogSegment next = segments.higher(segment.baseOffset());
        if (next != null && next.baseOffset() <= bound.offset()) {
            return sizeBytes;
        }
        long place = segment.find(bound.offset(), sizeBytes);
        return place == RecentBatches.UNKNOWN ? sizeBytes : RecentBatches.position(place);
    }

    /** As {@link PartitionLog#isHot}. */
    boolean isHot(long offset) {
        LogPosition end = state.logEnd();
        if (offset >= end.offset()) {
            return true;
        }
        LogSegment active = segments.active();
        if (offset < active.baseOffset() || active.baseOffset() != end.segmentBaseOffset()) {
            return false;
        }
        return active.records().isOpen()
                && state.hotTail().contains(offset, state.environment().clock().monotonicMs());
    }

    /** Receives the batch that was found. {@code place} is packed as in {@code RecentBatches}. */
    private interface Visitor<T> {
        T at(LogSegment segment, long place, int limit) throws IOException;
    }
}
