package io.millrace.feature.mirror.source;

import io.millrace.log.record.RecordBatch;
import java.nio.ByteBuffer;

/**
 * The complete batches at the start of a fetch response, whose last batch may be truncated. Immutable.
 *
 * @param records the bytes from the first batch to the end of the last complete one
 * @param nextOffset the offset after the last complete batch
 * @param lastEpoch the leader epoch of that batch
 */
record WholeBatches(ByteBuffer records, long nextOffset, int lastEpoch) {
    static WholeBatches in(ByteBuffer sent, long fetchOffset, int lastEpoch) {
        RecordBatch batch = new RecordBatch();
        int end = sent.position();
        long nextOffset = fetchOffset;
        int epoch = lastEpoch;
        while (sent.limit() - end >= RecordBatch.HEADER_BYTES) {
            int sizeBytes = batch.wrap(sent, end).sizeBytes();
            if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > sent.limit() - end) {
                break;
            }
            nextOffset = batch.nextOffset();
            epoch = batch.leaderEpoch();
            end += sizeBytes;
        }
        return new WholeBatches(sent.duplicate().limit(end).slice(), nextOffset, epoch);
    }

    /** Returns the base offset of the first batch, which must exist. */
    long firstOffset() {
        return new RecordBatch().wrap(records, records.position()).baseOffset();
    }

    /** Drops the batches that end at or before an offset. */
    WholeBatches from(long offset) {
        RecordBatch batch = new RecordBatch();
        int start = records.position();
        while (start < records.limit() && batch.wrap(records, start).nextOffset() <= offset) {
            start += batch.sizeBytes();
        }
        return new WholeBatches(records.duplicate().position(start).slice(), nextOffset, lastEpoch);
    }
}
