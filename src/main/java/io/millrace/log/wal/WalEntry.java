package io.millrace.log.wal;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unflushed batches of one segment, to be copied to the WAL. Unless there is an {@link UnflushedCopy}, they are read
 * back from the page cache.
 * Modified under the lock of the {@link WalWriter}, and read after {@link WriteAheadLog#append} has returned.
 */
public final class WalEntry {
    /** Above this size, writing the bytes twice costs more than an fsync of the segment. */
    static final int MAX_BYTES = 48 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(WalEntry.class);

    private final WalTarget target;
    private final int position;
    private final int batchBytes;
    private final byte @Nullable [] copy;
    private boolean durable;

    WalEntry(WalTarget target, int position, int batchBytes, byte @Nullable [] copy) {
        this.target = target;
        this.position = position;
        this.batchBytes = batchBytes;
        this.copy = copy;
    }

    public WriteAheadLog wal() {
        return target.wal();
    }

    /** Returns the encoded size. */
    public int sizeBytes() {
        return target.entryPrefix().length + 2 * Integer.BYTES + batchBytes;
    }

    /** Returns whether the WAL has made the batches durable. Otherwise the caller must fsync the segment. */
    public boolean isDurable() {
        return durable;
    }

    void markDurable() {
        durable = true;
    }

    WalTarget target() {
        return target;
    }

    /** Appends this entry to a frame that has room for it. Returns false, and appends nothing, if it must not be logged. */
    boolean encode(ByteBuffer frame) {
        SegmentFile file = target.file();
        if (!target.acceptsEntries() || !file.retain()) {
            return false;
        }
        int start = frame.position();
        int limit = frame.limit();
        boolean intact = false;
        try {
            try {
                frame.put(target.entryPrefix()).putInt(position).putInt(batchBytes);
                intact = putBatches(frame, file);
            } finally {
                file.release();
            }
        } catch (IOException unreadable) {
            LOG.debug("Cannot read back {}, so it will be fsynced instead", file.path(), unreadable);
        }
        frame.limit(limit).position(intact ? frame.position() : start);
        return intact;
    }

    private boolean putBatches(ByteBuffer frame, SegmentFile file) throws IOException {
        if (copy != null) {
            frame.put(copy, 0, batchBytes);
            return true;
        }
        int from = frame.position();
        file.readFully(frame.limit(from + batchBytes), position);
        return !frame.hasRemaining() && holdsValidBatches(frame, from);
    }

    /** After a failed background write, the kernel may have evicted the pages. The read then returns stale data. */
    private static boolean holdsValidBatches(ByteBuffer bytes, int from) {
        RecordBatch batch = new RecordBatch();
        for (int at = from; at < bytes.limit(); at += batch.sizeBytes()) {
            int left = bytes.limit() - at;
            if (left < RecordBatch.HEADER_BYTES || batch.wrap(bytes, at).sizeBytes() > left || !batch.crcIsValid()) {
                return false;
            }
        }
        return true;
    }
}
