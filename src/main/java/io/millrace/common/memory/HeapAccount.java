package io.millrace.common.memory;

import io.millrace.common.text.Amounts;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The estimated heap that one kind of state holds on this broker. Thread-safe.
 *
 * <p>Admission and accounting are separate steps. The owner of the state calls {@link #admits} before it accepts a request that
 * adds state, and {@link #add} whenever the state changes. Replay calls only {@code add}: what was acknowledged is always loaded.
 * Threads that are admitted at the same time can exceed the limit by one request each.
 */
public final class HeapAccount {
    /**
     * This fraction of the limit is available regardless of other accounts, so that one workload cannot lock out other
     * clients.
     */
    private static final int RESERVED_DIVISOR = 8;

    private final HeapBudget budget;
    private final HeapUse use;
    private final long limitBytes;
    private final boolean configured;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong rejections = new AtomicLong();

    HeapAccount(HeapBudget budget, HeapUse use, long limitBytes, boolean configured) {
        this.budget = budget;
        this.use = use;
        this.limitBytes = limitBytes;
        this.configured = configured;
    }

    /** Whether the state may grow by this many bytes. A limit that the operator configured is not lowered by other accounts. */
    public boolean admits(long bytes) {
        long wantedBytes = usedBytes.get() + bytes;
        if (bytes <= 0 || wantedBytes <= limitBytes / RESERVED_DIVISOR) {
            return true;
        }
        return wantedBytes <= limitBytes && !budget.isHeapLow() && (configured || budget.fits(bytes));
    }

    /** Records that the state grew, or shrank if {@code bytes} is negative. */
    public void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /**
     * Counts a rejected request and returns its error message.
     *
     * @param action what was rejected, to follow "Cannot": {@code create group orders}
     */
    public String reject(String action) {
        rejections.incrementAndGet();
        String used = Amounts.bytes(usedBytes());
        if (budget.isHeapLow() || !(configured || budget.fits(limitBytes - usedBytes()))) {
            HeapAccount largest = budget.largest();
            return ("Cannot %s: the broker's heap of %s is nearly full. It holds %s of %s (%s is %s)%s. Delete"
                            + " unused resources, or increase the heap (MILLRACE_HEAP).")
                    .formatted(
                            action,
                            Amounts.bytes(budget.maxHeapBytes()),
                            used,
                            use.description(),
                            use.configKey(),
                            Amounts.bytes(limitBytes),
                            largest == this
                                    ? ""
                                    : " and " + Amounts.bytes(largest.usedBytes()) + " of "
                                            + largest.use.description());
        }
        return ("Cannot %s: the broker holds %s of %s, and %s is %s. Delete unused resources, raise that"
                        + " limit, or increase the heap (MILLRACE_HEAP).")
                .formatted(action, used, use.description(), use.configKey(), Amounts.bytes(limitBytes));
    }

    public HeapUse use() {
        return use;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    public long limitBytes() {
        return limitBytes;
    }

    /** The number of requests rejected since the broker started. */
    public long rejections() {
        return rejections.get();
    }
}
