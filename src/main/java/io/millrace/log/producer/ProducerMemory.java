package io.millrace.log.producer;

import io.millrace.common.memory.HeapAccount;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides {@code heap.producers.max.bytes} among the logs of a broker. A log can evict only its own producers, so each one asks here
 * whether it should. Thread-safe.
 */
public final class ProducerMemory {
    /** The entry of an open transaction in {@link UndecidedTransactions}. */
    private static final int TRANSACTION_BYTES = 88;

    /** Less is not worth a file. */
    private static final int MIN_SPILL_BYTES = 4 * ProducerState.SMALL_HEAP_BYTES;

    private final HeapAccount account;
    private final AtomicInteger activeLogs = new AtomicInteger();
    private final AtomicLong filterBytes = new AtomicLong();
    private final AtomicLong openTransactions = new AtomicLong();

    public ProducerMemory(HeapAccount account) {
        this.account = account;
    }

    void add(long bytes) {
        account.add(bytes);
    }

    /** Counts logs that have producers, on the heap or on disk. */
    void addActiveLogs(int count) {
        activeLogs.addAndGet(count);
    }

    /** Near the limit, logs evict if they hold more than their share. Above it, all do. */
    boolean shouldSpill(long evictableBytes) {
        if (evictableBytes < MIN_SPILL_BYTES) {
            return false;
        }
        return account.usedBytes() > account.limitBytes() || (evictableBytes >= shareBytes() && !hasSpaceFor(0));
    }

    /** Returns whether any log may have to evict producers. */
    public boolean isLow() {
        return account.usedBytes() > account.limitBytes() || !hasSpaceFor(0);
    }

    /** Whether this much more stays below the point at which logs start to evict. */
    boolean hasSpaceFor(long bytes) {
        return account.admits(bytes + account.limitBytes() / 4)
                || account.usedBytes() + bytes <= account.limitBytes() / 8;
    }

    /** What each log can keep on the heap, whatever the others hold. */
    long shareBytes() {
        return account.limitBytes() / 2 / Math.max(1, activeLogs.get());
    }

    /** The size of a new Bloom filter. Filters share a quarter of the limit; without one, a lookup reads the file. */
    int filterBytesFor(long producerCount) {
        long bytes = Math.min(producerCount + Long.BYTES, account.limitBytes() / 4 - filterBytes.get());
        return bytes < producerCount / 4 ? 0 : (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    void addSpillFile(SpillSummary summary) {
        filterBytes.addAndGet(summary.filterBytes());
        account.add(SpillFile.HEAP_BYTES + (long) summary.filterBytes());
    }

    void removeSpillFile(SpillSummary summary) {
        filterBytes.addAndGet(-summary.filterBytes());
        account.add(-SpillFile.HEAP_BYTES - (long) summary.filterBytes());
    }

    void addOpenTransactions(int count) {
        openTransactions.addAndGet(count);
        account.add((long) count * TRANSACTION_BYTES);
    }

    /** Producers with an open transaction cannot be evicted, so they may take only half of the limit. */
    boolean admitsTransaction() {
        return openTransactions.get() * (ProducerState.LARGE_HEAP_BYTES + TRANSACTION_BYTES) < account.limitBytes() / 2;
    }

    /** Counts a rejected request and returns its error message. */
    String reject(String action) {
        return account.reject(action);
    }
}
