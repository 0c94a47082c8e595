package io.millrace.partition.retention;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The lowest offset that was used within a period. Thread-safe because it publishes immutable values. An offset that is not below a
 * recent one changes nothing, so most calls only read.
 */
final class RecentOffsets {
    /** Offsets are merged within this fraction of the period, and are kept that much longer. */
    private static final int SLOTS = 16;

    private final long periodMs;
    private final AtomicReference<@Nullable Slot> newest = new AtomicReference<>();

    private record Slot(long offset, long endMs, @Nullable Slot older) {}

    RecentOffsets(long periodMs) {
        this.periodMs = periodMs;
    }

    void add(long offset, long nowMs) {
        Slot seen;
        Slot next;
        do {
            seen = newest.get();
            if (seen == null || nowMs >= seen.endMs()) {
                next = new Slot(offset, nowMs + Math.max(1, periodMs / SLOTS), withoutExpired(seen, nowMs));
            } else if (offset < seen.offset()) {
                next = new Slot(offset, seen.endMs(), seen.older());
            } else {
                return;
            }
        } while (!newest.compareAndSet(seen, next));
    }

    /** Returns {@link Long#MAX_VALUE} if there is none. */
    long lowest(long nowMs) {
        long lowest = Long.MAX_VALUE;
        for (Slot slot = newest.get(); slot != null && !isExpired(slot, nowMs); slot = slot.older()) {
            lowest = Math.min(lowest, slot.offset());
        }
        return lowest;
    }

    private @Nullable Slot withoutExpired(@Nullable Slot slot, long nowMs) {
        return slot == null || isExpired(slot, nowMs)
                ? null
                : new Slot(slot.offset(), slot.endMs(), withoutExpired(slot.older(), nowMs));
    }

    private boolean isExpired(Slot slot, long nowMs) {
        return nowMs - slot.endMs() >= periodMs;
    }
}
