package io.millrace.log;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.LogSegments;
import java.io.IOException;
import java.util.List;

/**
 * Finds the leading records of a log that are past a retention limit, wherever the segments end. Retention and its plan both use it.
 * Offsets must stay dense, so a record within the limits keeps all later ones, however old their timestamps are.
 *
 * <p>No checksum covers a base offset, so the batches on both sides of a result must agree on it. Thread-safe because its one
 * mutable field is a volatile cache. May block on disk I/O.
 */
final class ExpiredRecords {
    /** Bounds the time on the partition's owner where the time index does not help. The next round continues. */
    private static final int MAX_BATCHES = 20_000;

    private final LogState state;

    /** Spares an idle log the disk reads until its first record expires. */
    private volatile Head head = new Head(-1, 0, RecordBatch.NO_TIMESTAMP);

    /** The timestamp of the first record from an offset on. */
    private record Head(long offset, long truncations, long timestampMs) {}

    ExpiredRecords(LogState state) {
        this.state = state;
    }

    /** Returns the first offset from {@code fromOffset} on that the limits keep. The records of an open transaction are kept. */
    long endOffset(TopicConfig config, long fromOffset, long highWatermark) throws IOException {
        long bound = Math.min(
                highWatermark, state.firstUnstable().map(LogPosition::offset).orElse(highWatermark));
        if (!config.cleanupDelete() || fromOffset >= bound) {
            return fromOffset;
        }
        long end = fromOffset;
        if (config.retentionBytes() >= 0) {
            end = Math.max(end, bySize(config.retentionBytes()));
        }
        if (config.retentionMs() >= 0 && end < bound) {
            end = Math.max(end, byTime(state.nowMs() - config.retentionMs(), end));
        }
        return Math.min(end, bound);
    }

    /** Returns the timestamp of the log's first record if the last round of retention has read it, or else -1. */
    long firstTimestampMs() {
        return knownTimestampMs(state.logStartOffset());
    }

    private long knownTimestampMs(long offset) {
        Head known = head;
        return known.offset() == offset && known.truncations() == state.truncations()
                ? known.timestampMs()
                : RecordBatch.NO_TIMESTAMP;
    }

    /** Returns the end of the batches that at least {@code limitBytes} follow. */
    private long bySize(long limitBytes) throws IOException {
        List<LogSegment> segments = state.segments().list();
        long excessBytes = segments.stream().mapToLong(state::readableBytes).sum() - limitBytes;
        for (int index = 0; index < segments.size(); index++) {
            LogSegment segment = segments.get(index);
            if (excessBytes <= 0) {
                return segment.baseOffset();
            }
            long endOffset = index + 1 < segments.size()
                    ? segments.get(index + 1).baseOffset()
                    : state.logEnd().offset();
            if (excessBytes < state.readableBytes(segment)) {
                return offsetAt(segment, (int) excessBytes, endOffset);
            }
            excessBytes -= state.readableBytes(segment);
            if (excessBytes == 0) {
                return endOffset;
            }
        }
        return 0; // The log has been truncated meanwhile.
    }

    /** Returns the offset of the batch that holds a byte. The index is searched by offset, because it has no lookup by position. */
    private long offsetAt(LogSegment segment, int position, long endOffset) throws IOException {
        if (!segment.records().retain()) {
            return segment.baseOffset();
        }
        try {
            long low = segment.baseOffset();
            for (long high = endOffset; high - low > 1; ) {
                long middle = (low + high) >>> 1;
                if (segment.indexes().positionOf(middle, segment.records()) < position) {
                    low = middle;
                } else {
                    high = middle;
                }
            }
            BatchCursor cursor = cursorAt(segment, low);
            long end = segment.baseOffset();
            boolean first = true;
            while (cursor.next()) {
                if (cursor.nextPosition() > position) {
                    long baseOffset = cursor.batch().baseOffset();
                    return first && baseOffset <= low ? baseOffset : Math.min(end, baseOffset);
                }
                end = cursor.batch().nextOffset();
                first = false;
            }
            segment.failIfCorrupt(cursor);
            return segment.baseOffset();
        } finally {
            segment.records().release();
        }
    }

    /** Returns the end of the records before the first that is not older than the cutoff. Markers keep nothing. */
    private long byTime(long cutoffMs, long fromOffset) throws IOException {
        if (cutoffMs <= 0 || knownTimestampMs(fromOffset) >= cutoffMs) {
            return fromOffset;
        }
        long truncations = state.truncations();
        long end = fromOffset;
        int batches = 0;
        LogSegments segments = state.segments();
        for (LogSegment segment = segments.floorOrFirst(fromOffset);
                segment != null;
                segment = segments.next(segment)) {
            if (!segment.records().retain()) {
                return fromOffset;
            }
            try {
                long indexed = segment.indexes().offsetBefore(cutoffMs - 1, segment.records());
                BatchCursor cursor = cursorAt(segment, Math.max(indexed, fromOffset));
                while (cursor.next()) {
                    RecordBatch batch = cursor.batch();
                    if (batch.lastOffset() < fromOffset) {
                        continue;
                    }
                    if (++batches > MAX_BATCHES || (batch.maxTimestampMs() < 0 && hasRecords(batch))) {
                        return Math.min(end, batch.baseOffset());
                    }
                    if (batch.maxTimestampMs() < cutoffMs) {
                        end = batch.nextOffset();
                    } else if (hasRecords(batch)) {
                        Head kept =
                                firstKept(cursor.readWhole(), cutoffMs, fromOffset, Math.min(end, batch.baseOffset()));
                        end = Math.max(fromOffset, kept.offset());
                        if (kept.timestampMs() != RecordBatch.NO_TIMESTAMP) {
                            head = new Head(end, truncations, kept.timestampMs());
                            return end;
                        }
                    }
                }
                segment.failIfCorrupt(cursor);
            } finally {
                segment.records().release();
            }
        }
        return end;
    }

    /** Moves {@code endOffset} past the leading expired records of a batch. The result has no timestamp if that is all of them. */
    private Head firstKept(RecordBatch batch, long cutoffMs, long fromOffset, long endOffset) throws IOException {
        long end = endOffset;
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                if (reader.offset() < fromOffset) {
                    continue;
                }
                if (reader.timestampMs() >= cutoffMs || reader.timestampMs() < 0) {
                    return new Head(end, 0, reader.timestampMs() < 0 ? batch.maxTimestampMs() : reader.timestampMs());
                }
                end = reader.offset() + 1;
            }
            return new Head(end, 0, RecordBatch.NO_TIMESTAMP);
        } catch (CorruptRecordException corrupt) {
            throw new IOException("The batch at offset " + batch.baseOffset() + " is corrupt", corrupt);
        }
    }

    private static boolean hasRecords(RecordBatch batch) {
        return !batch.isControl() && batch.recordCount() > 0;
    }

    private BatchCursor cursorAt(LogSegment segment, long offset) throws IOException {
        return segment.cursor(segment.indexes().positionOf(offset, segment.records()), state.readableBytes(segment));
    }
}
