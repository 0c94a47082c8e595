package io.millrace.log.segment;

import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the batch headers of a segment file, reading one window at a time.
 *
 * <p>Confined to its caller, which holds a reference to the file. Memory is bounded: a batch of any size is streamed
 * through the window, and an invalid length field is detected before the batch is read.
 */
public final class BatchCursor {
    /** Enough for lookups, where the target batch is a few KB away. */
    public static final int LOOKUP_WINDOW_BYTES = 8 << 10;
    /** For scans of a whole file. */
    public static final int SCAN_WINDOW_BYTES = 128 << 10;

    private static final int MAGIC = 2;
    /** First byte that the CRC covers. */
    private static final int ATTRIBUTES_AT = 21;

    private final SegmentFile file;
    private final int endExclusive;
    private final ByteBuffer window;
    private final RecordBatch batch = new RecordBatch();
    /** File position of the window's first byte. The window's limit is the number of valid bytes. */
    private long windowAt;

    private int position;
    private int sizeBytes;
    private int nextPosition;
    private @Nullable String corruption;

    /**
     * Creates a cursor before the batch at {@code position}.
     *
     * @param endExclusive the file position at which the iteration ends
     */
    public BatchCursor(SegmentFile file, int position, int endExclusive, ByteBuffer window) {
        this.file = file;
        this.endExclusive = endExclusive;
        this.window = window.clear().limit(0);
        this.nextPosition = position;
    }

    /**
     * Moves to the next batch.
     *
     * @return false at the end, or if the bytes are not a batch, in which case {@link #corruption} gives the reason
     */
    public boolean next() throws IOException {
        if (corruption != null || nextPosition >= endExclusive) {
            return false;
        }
        position = nextPosition;
        int left = endExclusive - position;
        if (left < RecordBatch.HEADER_BYTES) {
            return markCorrupt("only " + left + " bytes remain, which is less than a batch header");
        }
        batch.wrap(window, load(position, RecordBatch.HEADER_BYTES));
        if (batch.magic() != MAGIC) {
            return markCorrupt("the magic byte is " + batch.magic() + " instead of " + MAGIC);
        }
        sizeBytes = batch.sizeBytes();
        if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > left) {
            return markCorrupt("the batch declares a size of " + (sizeBytes & 0xFFFFFFFFL) + " bytes, but " + left
                    + " bytes remain");
        }
        nextPosition = position + sizeBytes;
        return true;
    }

    private boolean markCorrupt(String reason) {
        corruption = reason;
        return false;
    }

    /** Why {@link #next} stopped before the end; null when it did not. */
    @Nullable
    public String corruption() {
        return corruption;
    }

    /**
     * Returns whether all bytes from the last position that {@link #next} examined are zero. They are then space
     * that an earlier version preallocated rather than a batch, whose magic byte is never zero.
     */
    public boolean onlyZerosLeft() throws IOException {
        for (int at = position; at < endExclusive; at += window.limit()) {
            file.readFully(window.clear().limit(Math.min(window.capacity(), endExclusive - at)), at);
            windowAt = at;
            if (window.flip().limit() == 0 || !isZero(window)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isZero(ByteBuffer bytes) {
        int at = 0;
        while (at + Long.BYTES <= bytes.limit() && bytes.getLong(at) == 0) {
            at += Long.BYTES;
        }
        while (at < bytes.limit() && bytes.get(at) == 0) {
            at++;
        }
        return at == bytes.limit();
    }

    /** Returns the current batch. Only its header is available unless {@link #loadWhole} returned true. */
    public RecordBatch batch() {
        return batch;
    }

    public int position() {
        return position;
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    public int nextPosition() {
        return nextPosition;
    }

    /** Loads the whole current batch. Returns false if it is larger than the window. */
    public boolean loadWhole() throws IOException {
        if (sizeBytes > window.capacity()) {
            return false;
        }
        batch.wrap(window, load(position, sizeBytes));
        return true;
    }

    /** Returns a copy of the whole current batch on the heap. */
    public RecordBatch readWhole() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        file.readFully(bytes, position);
        return new RecordBatch().wrap(bytes, 0);
    }

    /** Reads the current batch through the window and checks its CRC. */
    public boolean crcIsValid() throws IOException {
        CRC32C crc = new CRC32C();
        int expected = window.getInt(load(position, RecordBatch.HEADER_BYTES) + RecordBatch.LOG_OVERHEAD_BYTES + 5);
        int at = position + ATTRIBUTES_AT;
        while (at < nextPosition) {
            int index = load(at, 1);
            int count = Math.min(nextPosition - at, window.limit() - index);
            int limit = window.limit();
            crc.update(window.limit(index + count).position(index));
            window.limit(limit);
            at += count;
        }
        batch.wrap(window, load(position, RecordBatch.HEADER_BYTES));
        return (int) crc.getValue() == expected;
    }

    /** Makes {@code count} bytes from {@code from} on available and returns their index in the window. */
    private int load(int from, int count) throws IOException {
        long index = from - windowAt;
        if (index < 0 || index + count > window.limit()) {
            int wanted = Math.max(count, Math.min(window.capacity(), endExclusive - from));
            // After a large batch, read only the 61-byte header rather than a whole window.
            if (count == RecordBatch.HEADER_BYTES && sizeBytes > window.capacity()) {
                wanted = count;
            }
            windowAt = from;
            file.readFully(window.clear().limit(wanted), from);
            window.flip();
            if (window.limit() < count) {
                throw new IOException(file.path() + " ends at byte " + (windowAt + window.limit())
                        + ", but the log expects data up to byte " + endExclusive
                        + "; another process may have truncated the file");
            }
            index = 0;
        }
        return (int) index;
    }
}
