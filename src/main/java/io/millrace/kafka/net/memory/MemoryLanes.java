package io.millrace.kafka.net.memory;

import org.jspecify.annotations.Nullable;

/**
 * A {@link MemoryPool} for reservations of any size, and one more, a quarter of its size, that only small reservations may use.
 * Large requests and responses therefore never block small ones. Thread-safe.
 */
public final class MemoryLanes {
    public static final int SMALL_BYTES = 64 << 10;

    private final MemoryPool small;
    private final MemoryPool large;

    public MemoryLanes(long limitBytes) {
        this.small = new MemoryPool(limitBytes / 4);
        this.large = new MemoryPool(limitBytes);
    }

    /** Reserves the bytes without waiting. Returns the pool to release them to, or null if they are not free. */
    public @Nullable MemoryPool tryReserve(long bytes) {
        if (bytes <= SMALL_BYTES && small.tryReserve(bytes)) {
            return small;
        }
        return large.tryReserve(bytes) ? large : null;
    }

    /** Counts bytes that are already allocated, even beyond the limit. Returns the pool to release them to. */
    public MemoryPool add(long bytes) {
        MemoryPool pool = tryReserve(bytes);
        if (pool == null) {
            pool = large;
            pool.add(bytes);
        }
        return pool;
    }

    /** The pool in which a reservation of this size waits. */
    MemoryPool queueFor(long bytes) {
        return bytes <= SMALL_BYTES ? small : large;
    }

    public long limitBytes() {
        return large.limitBytes();
    }

    public long usedBytes() {
        return small.usedBytes() + large.usedBytes();
    }

    public boolean isHalfFull() {
        return usedBytes() > limitBytes() / 2;
    }

    public int waiterCount() {
        return small.waiterCount() + large.waiterCount();
    }
}
