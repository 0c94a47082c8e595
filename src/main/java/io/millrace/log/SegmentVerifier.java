package io.millrace.log;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the batches of a segment and reports the first corrupt one. Checks checksums, leader epochs and offset
 * order. Offset gaps are allowed, because compaction creates them.
 *
 * <p>Confined to its caller, which holds a reference to the segment file. Used for a single scan.
 */
final class SegmentVerifier {
    private static final ThreadLocal<ByteBuffer> WINDOW =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BatchCursor.SCAN_WINDOW_BYTES));
    private static final long UNKNOWN = -1;
    private static final int PEEK_BYTES = 4_096;

    private final LogState state;
    private final LogSegment segment;
    private final int limit;
    private int validEnd;
    private int previousPosition;
    private long previousExpected = UNKNOWN;
    private long expected;

    /**
     * Creates a verifier for the bytes below {@code limit}.
     *
     * @param limit the end of the segment's published bytes
     */
    SegmentVerifier(LogState state, LogSegment segment, int limit) {
        this.state = state;
        this.segment = segment;
        this.limit = limit;
    }

    /** Returns the end position of the last valid batch. */
    int validEnd() {
        return validEnd;
    }

    /** Returns the position of the last batch that was examined. */
    int lastPosition() {
        return previousPosition;
    }

    /**
     * Verifies the batches that start between {@code from} and {@code to}, and adds the valid ones to the segment's
     * verified range.
     *
     * @param context the position of a batch at or before {@code from}; the batches in between only establish the next
     *     expected offset
     * @return the first corruption, or null
     */
    @Nullable
    LogCorruption check(int context, int from, int to) throws IOException {
        validEnd = from;
        previousPosition = context;
        if (state.manifest().isReplaced(segment)) {
            return corruption(0, segment.baseOffset(), "the file was replaced with one that has other records");
        }
        expected = context == 0 ? segment.baseOffset() : UNKNOWN;
        BatchCursor cursor = new BatchCursor(segment.records(), context, limit, WINDOW.get());
        LogCorruption logCorruption = null;
        boolean within = true;
        while (logCorruption == null && within && cursor.next()) {
            logCorruption = checkOffsetOrder(cursor.batch(), from);
            within = cursor.position() < to;
            if (logCorruption == null && within) {
                logCorruption = cursor.position() >= from ? checkContent(cursor) : null;
                previousPosition = cursor.position();
                previousExpected = expected;
                expected = cursor.batch().nextOffset();
                validEnd = logCorruption == null ? Math.max(validEnd, cursor.nextPosition()) : validEnd;
            }
        }
        String broken = cursor.corruption();
        if (logCorruption == null && broken != null && cursor.position() < to) {
            logCorruption = corruption(cursor.position(), expected, broken);
        }
        if (logCorruption == null && cursor.nextPosition() >= limit) {
            logCorruption = checkNextSegment(from);
        }
        if (logCorruption != null) {
            validEnd = Math.max(from, Math.min(validEnd, logCorruption.position()));
        }
        segment.verified().add(from, validEnd);
        return logCorruption;
    }

    /** If offsets go backward, the previous batch may be the corrupt one. */
    private @Nullable LogCorruption checkOffsetOrder(RecordBatch batch, int from) {
        if (expected == UNKNOWN || batch.baseOffset() >= expected) {
            return null;
        }
        return corruption(
                Math.max(previousPosition, from),
                previousPosition >= from ? previousExpected : expected,
                "found offset " + batch.baseOffset() + " after a batch that ends at offset " + (expected - 1));
    }

    private @Nullable LogCorruption checkContent(BatchCursor cursor) throws IOException {
        RecordBatch batch = cursor.batch();
        long first = expected == UNKNOWN ? batch.baseOffset() : expected;
        if (batch.lastOffsetDelta() < 0) {
            return corruption(cursor.position(), first, "the last offset of the batch is below its base offset");
        }
        if (!cursor.crcIsValid()) {
            int position = cursor.position();
            long behind = batch.nextOffset();
            // The record count may itself be corrupt, so the next batch must confirm it.
            BatchCursor next =
                    new BatchCursor(segment.records(), cursor.nextPosition(), limit, ByteBuffer.allocate(PEEK_BYTES));
            boolean agrees = next.next() && next.batch().baseOffset() == behind && behind > first;
            return new LogCorruption(
                    segment.records().path(),
                    position,
                    first,
                    "the checksum does not match",
                    agrees ? OptionalLong.of(behind) : OptionalLong.empty());
        }
        OptionalInt epoch = state.epochs().expectedEpochIfMismatch(batch);
        return epoch.isPresent() ? corruption(cursor.position(), first, wrongEpoch(batch, epoch)) : null;
    }

    private static String wrongEpoch(RecordBatch batch, OptionalInt epoch) {
        return "found leader epoch " + batch.leaderEpoch() + ", expected " + epoch.getAsInt();
    }

    /** Checks that the last batch does not overlap the next segment. */
    private @Nullable LogCorruption checkNextSegment(int from) {
        LogSegment next = state.segments().higher(segment.baseOffset());
        return next == null || expected <= next.baseOffset() || previousPosition < from
                ? null
                : corruption(
                        previousPosition,
                        previousExpected,
                        "the last batch ends at offset " + (expected - 1) + ", which belongs to the next segment");
    }

    private LogCorruption corruption(int position, long offset, String reason) {
        long known = offset == UNKNOWN ? segment.baseOffset() : offset;
        return new LogCorruption(segment.records().path(), position, known, reason);
    }
}
