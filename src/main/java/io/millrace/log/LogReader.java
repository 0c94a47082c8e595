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
    private static final int MAX_ROUNDS = 5;

    private static final Outcome<RecordSlice> NOTHING = Outcome.done(RecordSlice.EMPTY);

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
            return NOTHING;
        }
        try {
            Outcome<RecordSlice> found = slice(offset, maxBytes, upperBound, minOneBatch);
            return found == null ? outOfRange(offset) : found;
        } catch (CorruptBatchException broken) {
            Optional<CorruptionTracker.Found> damage = state.damage().found();
            if (damage.isEmpty()) {
                throw broken;
            }
            return damaged(offset, damage.get().damage());
        } catch (IOException unreadable) {
            Optional<CorruptionTracker.Found> damage = state.damage().found();
            if (damage.isPresent() && damage.get().segment() == segments.floor(offset)) {
                return damaged(offset, damage.get().damage());
            }
            state.damage().doubtFiles();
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
                            return NOTHING;
                        }
                        sizeBytes = firstBytes;
                    }
                    return segment.checked().contains(position, position + sizeBytes)
                            ? take(segment, position, sizeBytes)
                            : takeSound(segment, offset, position, sizeBytes, limit);
                },
                NOTHING);
    }

    private static Outcome<RecordSlice> take(LogSegment segment, int position, int sizeBytes) {
        segment.records().retain();
        return Outcome.done(new FileSlice(segment.records(), position, sizeBytes));
    }

    /** Verifies bytes that this process did not write before serving them for the first time. */
    private Outcome<RecordSlice> takeSound(LogSegment segment, long offset, int position, int sizeBytes, int limit)
            throws IOException {
        SegmentVerifier audit = new SegmentVerifier(state, segment, limit);
        int context = segment.indexes().positionOf(Math.max(offset - 1, segment.baseOffset()), segment.records());
        LogCorruption found = audit.check(Math.min(context, position), position, position + sizeBytes);
        if (found == null) {
            return take(segment, position, sizeBytes);
        }
        Optional<LogCorruption> damage = state.damage().confirm(segment);
        if (audit.soundEnd() > position) {
            return take(segment, position, Math.min(sizeBytes, audit.soundEnd() - position));
        }
        return damage.isPresent() ? damaged(offset, damage.get()) : NOTHING;
    }

    private Outcome<RecordSlice> damaged(long offset, LogCorruption logCorruption) {
        return Outcome.refused(
                OperationError.Reason.CORRUPT_MESSAGE,
                "Cannot read offset " + offset + " of " + state.topicPartition() + ": " + logCorruption.sentence()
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
        for (int round = 0; round < MAX_ROUNDS; round++) {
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
            int limit = segment.baseOffset() == bound.segmentBaseOffset()
                    ? bound.position()
                    : segment.records().sizeBytes();
            if (!segment.records().retain()) {
                return null;
            }
            try {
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
                state.damage().confirm(segment);
                throw broken;
            } finally {
                segment.records().release();
            }
            segment = segments.higher(segment.baseOffset());
        }
        return nothing;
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
