package io.millrace.log.checkpoint;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes that are flushed but not yet checkpointed, which crash recovery would have to read.
 *
 * <p>Thread-safe because the sum is atomic: owners add what they flush, and the checkpoint writer subtracts it.
 */
public final class RecoveryBacklog {
    /** Recovery reads this much in a fraction of a second. */
    private static final long BYTES_MAX = 256L << 20;

    private final LongAdder bytes = new LongAdder();

    public void add(long forcedBytes) {
        bytes.add(forcedBytes);
    }

    public boolean isLarge() {
        return bytes.sum() >= BYTES_MAX;
    }

    /**
     * Returns the backlog. Read it before building a checkpoint, and pass it to {@link #onCheckpointed} once the checkpoint
     * is written.
     */
    public long bytes() {
        return bytes.sum();
    }

    public void onCheckpointed(long recordedBytes) {
        bytes.add(-recordedBytes);
    }
}
