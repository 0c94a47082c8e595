package io.millrace.log.remote;

import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Iterates over complete batches and verifies the checksum of each. Confined to one thread. */
public final class BatchScan {
    private static final int WINDOW_BYTES = 1 << 20;

    private final RecordBatch batch = new RecordBatch();

    /** Receives a batch and its bytes, which are valid only during the call. */
    public interface Visitor {
        void visit(RecordBatch batch, long position, ByteBuffer bytes);
    }

    /** Reads from a position until the buffer is full or the data ends. */
    public interface Source {
        void read(ByteBuffer destination, long position) throws IOException;
    }

    /**
     * Visits every batch from {@code position} to {@code end}.
     *
     * @param what describes the data in error messages
     * @throws IOException if the data is corrupt or unreadable
     */
    public void run(Source source, long position, long end, String what, Visitor visitor) throws IOException {
        ByteBuffer window =
                ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, Math.max(RecordBatch.HEADER_BYTES, end - position)));
        long at = position;
        while (at < end) {
            window.clear().limit((int) Math.min(window.capacity(), end - at));
            source.read(window, at);
            window.flip();
            int used = visitAll(window, at, what, visitor);
            if (used == 0) {
                window = grow(window, at, end, what);
            }
            at += used;
        }
    }

    /** Visits every batch in a buffer. */
    void run(ByteBuffer bytes, String what, Visitor visitor) throws IOException {
        int used = visitAll(bytes, 0, what, visitor);
        if (used < bytes.limit()) {
            throw incompleteBatchError(used, what);
        }
    }

    private int visitAll(ByteBuffer window, long at, String what, Visitor visitor) throws IOException {
        int used = 0;
        while (window.limit() - used >= RecordBatch.HEADER_BYTES) {
            batch.wrap(window, used);
            int sizeBytes = batch.sizeBytes();
            if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > window.limit() - used) {
                break;
            }
            if (!batch.crcIsValid()) {
                throw new CorruptChunkException("the batch at byte " + (at + used) + " of " + what + " is corrupt");
            }
            visitor.visit(batch, at + used, window.slice(used, sizeBytes));
            used += sizeBytes;
        }
        return used;
    }

    private ByteBuffer grow(ByteBuffer window, long at, long end, String what) throws IOException {
        int sizeBytes = window.limit() < RecordBatch.HEADER_BYTES
                ? 0
                : batch.wrap(window, 0).sizeBytes();
        if (sizeBytes <= window.capacity() || sizeBytes > end - at) {
            throw incompleteBatchError(at, what);
        }
        return ByteBuffer.allocate(sizeBytes);
    }

    private static IOException incompleteBatchError(long at, String what) {
        return new CorruptChunkException("no complete batch at byte " + at + " of " + what);
    }
}
