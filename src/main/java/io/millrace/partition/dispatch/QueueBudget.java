package io.millrace.partition.dispatch;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number and total size of the appends that are queued for their owners.
 *
 * <p>Thread-safe because both counters are atomic. This is a backstop: the in-flight limits of the connections normally
 * keep usage far below it. One append is always admitted, regardless of its size.
 */
public final class QueueBudget {
    private final int maxCommands;
    private final long maxBytes;
    private final AtomicInteger commands = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    public QueueBudget(int maxCommands, long maxBytes) {
        this.maxCommands = maxCommands;
        this.maxBytes = maxBytes;
    }

    /** Reserves capacity for one append. If this returns true, the caller must release it. */
    public boolean reserve(int sizeBytes) {
        int queuedCommands = commands.incrementAndGet();
        long queuedBytes = bytes.addAndGet(sizeBytes);
        if (queuedCommands > 1 && (queuedCommands > maxCommands || queuedBytes > maxBytes)) {
            release(sizeBytes);
            return false;
        }
        return true;
    }

    /** Counts an append that is never rejected, because its sender has its own limit. */
    public void charge(int sizeBytes) {
        commands.incrementAndGet();
        bytes.addAndGet(sizeBytes);
    }

    public int commands() {
        return commands.get();
    }

    public long bytes() {
        return bytes.get();
    }

    public void release(int sizeBytes) {
        commands.decrementAndGet();
        bytes.addAndGet(-sizeBytes);
    }
}
