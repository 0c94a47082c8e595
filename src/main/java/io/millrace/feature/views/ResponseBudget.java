package io.millrace.feature.views;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes that one fetch collects from its views. They count against the broker's {@link Shared} limit until
 * the response is complete, and from then on against the memory for responses. Thread-safe, because the views of one
 * fetch are filtered in parallel.
 */
final class ResponseBudget {
    /** A response is on the heap, so it is smaller than clients allow by default. */
    private static final int MAX_RESPONSE_BYTES = 2 << 20;

    private final Shared shared;
    private final int maxBytes;
    private final AtomicInteger usedBytes = new AtomicInteger();

    /** The bytes that all incomplete fetches hold. */
    static final class Shared {
        private static final int HEAP_DIVISOR = 16;

        private final long maxBytes;
        private final AtomicLong usedBytes = new AtomicLong();

        Shared(long maxHeapBytes) {
            this.maxBytes = maxHeapBytes / HEAP_DIVISOR;
        }
    }

    ResponseBudget(Shared shared, int maxBytes) {
        this.shared = shared;
        this.maxBytes = Math.min(maxBytes, MAX_RESPONSE_BYTES);
    }

    /**
     * Reserves the bytes of a batch. As in any fetch, the first batch may exceed the client's limits.
     *
     * @param partitionBytesLeft what the client's limit for the partition still allows
     */
    boolean tryReserve(int bytes, int partitionBytesLeft) {
        if (shared.usedBytes.get() >= shared.maxBytes) {
            return false;
        }
        while (true) {
            int used = usedBytes.get();
            if (used > 0 && bytes > Math.min(partitionBytesLeft, maxBytes - used)) {
                return false;
            }
            if (usedBytes.compareAndSet(used, used + bytes)) {
                shared.usedBytes.addAndGet(bytes);
                return true;
            }
        }
    }

    int usedBytes() {
        return usedBytes.get();
    }

    /** Returns whether the fetch holds memory that others need, so that it must not wait for more records. */
    boolean shouldRelease() {
        return usedBytes.get() > 0 && shared.usedBytes.get() > shared.maxBytes / 2;
    }

    void release() {
        shared.usedBytes.addAndGet(-usedBytes.getAndSet(0));
    }
}
