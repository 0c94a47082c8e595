package io.millrace.log.file;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the disk space that all logs of a broker preallocate. A log that gets none works with slower fsyncs. Thread-safe. */
public final class PreallocationBudget {
    public static final long MAX_BYTES = 256L << 20;

    private final AtomicLong reservedBytes = new AtomicLong();

    /** Reserves space if that much is left. */
    public boolean tryReserve(long bytes) {
        return reservedBytes.getAndUpdate(reserved -> reserved + bytes <= MAX_BYTES ? reserved + bytes : reserved)
                        + bytes
                <= MAX_BYTES;
    }

    public void release(long bytes) {
        reservedBytes.addAndGet(-bytes);
    }
}
