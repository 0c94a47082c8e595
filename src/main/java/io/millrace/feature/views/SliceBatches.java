package io.millrace.feature.views;

import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A cursor over the complete batches of a slice, which it reads in pieces. Confined to one task. */
final class SliceBatches {
    private static final int WINDOW_BYTES = 128 << 10;

    private final RecordSlice slice;
    private final RecordBatch batch = new RecordBatch();
    private ByteBuffer window = ByteBuffer.allocate(0);
    private int windowStart;

    SliceBatches(RecordSlice slice) {
        this.slice = slice;
    }

    /** Returns the batch at a position, which is valid until the next call; null if the slice ends before the batch does. */
    @Nullable
    RecordBatch at(int position) throws IOException, CorruptRecordException {
        if (!load(position, RecordBatch.HEADER_BYTES)) {
            return null;
        }
        int sizeBytes = batch.wrap(window, position - windowStart).sizeBytes();
        if (sizeBytes < RecordBatch.HEADER_BYTES) {
            throw new CorruptRecordException("a batch has the invalid size " + sizeBytes);
        }
        if (!load(position, sizeBytes)) {
            return null;
        }
        // A rewritten batch gets a new checksum, so the consumer could not detect the corruption.
        if (!batch.wrap(window, position - windowStart).crcIsValid()) {
            throw new CorruptRecordException("a batch has an invalid checksum");
        }
        return batch;
    }

    private boolean load(int position, int bytes) throws IOException {
        int available = slice.sizeBytes() - position;
        if (bytes > available) {
            return false;
        }
        if (position + bytes > windowStart + window.limit()) {
            int wanted = Math.max(bytes, Math.min(available, WINDOW_BYTES));
            window = wanted > window.capacity()
                    ? ByteBuffer.allocate(wanted)
                    : window.clear().limit(wanted);
            windowStart = position;
            while (window.hasRemaining()) {
                if (slice.read(window, position + window.position()) <= 0) {
                    throw new EOFException("the log ended within a batch");
                }
            }
        }
        return true;
    }
}
