package io.millrace.feature.queues.partition;

import io.millrace.common.AbortedTransaction;
import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.feature.queues.coordinator.KeyScan;
import io.millrace.feature.queues.coordinator.KeyScan.KeyedOffset;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordKey;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first records of a read, each copied into an uncompressed batch of its own so that it can be sent without the rest
 * of its producer batch. Built on a worker thread, and not modified afterwards.
 */
final class SplitRecords {
    private static final int MAX_BYTES = 1 << 20;
    private static final int RECORD_FRAMING_BYTES = 16;

    private final long firstOffset;
    private final int maxRecords;
    private final List<KeyedOffset> keys = new ArrayList<>();
    private final Map<Long, ByteBuffer> batches = new LinkedHashMap<>();
    private final List<Batch> skipped = new ArrayList<>();
    private long endOffset;
    private long bytes;

    private SplitRecords(long firstOffset, int maxRecords) {
        this.firstOffset = firstOffset;
        this.endOffset = firstOffset;
        this.maxRecords = maxRecords;
    }

    /**
     * Splits the batches of a read that are below {@code endOffset}, leaving out transaction markers and aborted records.
     *
     * @throws CorruptRecordException if the first record is corrupt. A later one only ends the result.
     */
    static SplitRecords of(
            ByteBuffer read, long firstOffset, long endOffset, List<AbortedTransaction> aborted, int maxRecords)
            throws CorruptRecordException {
        SplitRecords split = new SplitRecords(firstOffset, maxRecords);
        // The copies get new checksums, so the consumer could not detect corruption.
        LogCursor cursor = LogCursor.over(read, firstOffset)
                .until(endOffset)
                .hiding(aborted)
                .verifying();
        try (cursor) {
            while (cursor.next() && !split.isFull()) {
                split.copy(cursor.batch(), cursor.record());
            }
        } catch (CorruptRecordException corrupt) {
            if (cursor.nextOffset() == firstOffset) {
                throw corrupt;
            }
        }
        split.endOffset = cursor.nextOffset();
        try (LogCursor headers =
                LogCursor.over(read, firstOffset).until(split.endOffset).hiding(aborted)) {
            while (headers.nextBatch()) {
                if (!headers.isVisible()) {
                    split.skipped.add(new Batch(
                            headers.batch().baseOffset(), headers.batch().lastOffset(), true, true));
                }
            }
        }
        return split;
    }

    private boolean isFull() {
        return keys.size() >= maxRecords || bytes >= MAX_BYTES;
    }

    private void copy(RecordBatch source, RecordReader record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        int contentBytes = (key == null ? 0 : key.remaining()) + (value == null ? 0 : value.remaining());
        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed(
                        RecordBatch.HEADER_BYTES + RECORD_FRAMING_BYTES + contentBytes)
                .leaderEpoch(source.leaderEpoch());
        if (source.isLogAppendTime()) {
            builder.logAppendTime(record.timestampMs());
        }
        ByteBuffer copy = builder.append(record).build();
        keys.add(new KeyedOffset(record.offset(), key == null ? null : RecordKey.of(key)));
        batches.put(record.offset(), copy);
        bytes += copy.remaining();
    }

    KeyScan keys() {
        return new KeyScan(firstOffset, endOffset, keys, skipped);
    }

    /** Returns the single-record batches by offset, in order. */
    Map<Long, ByteBuffer> batches() {
        return batches;
    }
}
