package io.millrace.log.wal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A heap copy of the small appends to a segment since its last flush. It saves the system call that reads them back for the WAL, which
 * would be a tenth of the cost of a small produce request. Owned by the partition's context.
 */
final class UnflushedCopy {
    /** More bytes are cheap to read back, relative to the cost of their requests. */
    private static final int MAX_BYTES = 8 << 10;

    private static final byte[] EMPTY = {};

    /** One permit for each byte of {@link #bytes}, shared by the logs of a directory. */
    private final Semaphore budget;

    private byte[] bytes = EMPTY;
    private int position;
    private int sizeBytes;
    /** Whether an append since the last flush was not copied. */
    private boolean incomplete;

    UnflushedCopy(Semaphore budget) {
        this.budget = budget;
    }

    /** Copies batches that were written at {@code filePosition}, if they fit. */
    void add(ByteBuffer source, int sourceIndex, int length, int filePosition) {
        if (sizeBytes == 0) {
            position = filePosition;
        }
        if (incomplete || filePosition != position + sizeBytes || !ensureCapacity(sizeBytes + length)) {
            clear();
            incomplete = true;
            return;
        }
        source.get(sourceIndex, bytes, sizeBytes, length);
        sizeBytes += length;
    }

    private boolean ensureCapacity(int needed) {
        if (needed > bytes.length) {
            int capacity = Math.max(needed, Math.min(MAX_BYTES, 2 * bytes.length));
            if (capacity > MAX_BYTES || !budget.tryAcquire(capacity - bytes.length)) {
                return false;
            }
            bytes = Arrays.copyOf(bytes, capacity);
        }
        return true;
    }

    /** Returns an array that starts with exactly this range of the file, or null. The array is never modified after {@link #clear}. */
    byte @Nullable [] of(int filePosition, int length) {
        return filePosition == position && length == sizeBytes ? bytes : null;
    }

    void clear() {
        budget.release(bytes.length);
        bytes = EMPTY;
        sizeBytes = 0;
        incomplete = false;
    }
}
