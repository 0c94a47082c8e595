package io.millrace.log.segment;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A ring buffer of the locations of the active segment's newest batches, so that a tail read finds its position without
 * file I/O.
 *
 * <p>Thread-safe because the partition's owner is the only writer, and a reader discards any slot that may have been
 * overwritten during the read. Slot layout: the batch's last offset, then its position (upper 32 bits) and size (lower
 * 32).
 */
public final class RecentBatches {
    /** The offset is not in the cache. */
    public static final long UNKNOWN = -1;

    private static final int SLOTS = 64;

    /** Placeholders that all idle logs share, because a cache takes a kilobyte. Nothing is ever added to them. */
    static final RecentBatches EMPTY_SEGMENT = new RecentBatches(true);

    static final RecentBatches NONE_CACHED = new RecentBatches(false);

    private final AtomicLongArray lastOffsets = new AtomicLongArray(SLOTS);
    private final AtomicLongArray locations = new AtomicLongArray(SLOTS);
    /** Whether the first batch added was the first of its segment. */
    private final boolean fromSegmentStart;
    /** The total number of batches added. Slot {@code count % SLOTS} is the next to be overwritten. */
    private volatile long count;

    private RecentBatches(boolean fromSegmentStart) {
        this.fromSegmentStart = fromSegmentStart;
    }

    boolean isPlaceholder() {
        return this == EMPTY_SEGMENT || this == NONE_CACHED;
    }

    /** Returns the empty cache that replaces this placeholder. */
    RecentBatches newCache() {
        return new RecentBatches(fromSegmentStart);
    }

    /** Owner only. */
    void add(long lastOffset, int position, int sizeBytes) {
        long next = count;
        int slot = (int) (next % SLOTS);
        lastOffsets.setRelease(slot, lastOffset);
        locations.setRelease(slot, location(position, sizeBytes));
        count = next + 1;
    }

    /**
     * Returns the packed location of the first batch that ends at or after {@code offset}, or {@link #UNKNOWN}. Decode
     * it with {@link #position} and {@link #sizeBytes}.
     */
    long find(long offset) {
        long newest = count - 1;
        long found = UNKNOWN;
        for (long i = newest; i >= 0 && i > newest - SLOTS; i--) {
            int slot = (int) (i % SLOTS);
            long lastOffset = lastOffsets.getAcquire(slot);
            long place = locations.getAcquire(slot);
            // Entry i is overwritten while count == i + SLOTS, before that becomes visible in count.
            if (count >= i + SLOTS) {
                return UNKNOWN;
            }
            if (lastOffset < offset) {
                return found;
            }
            found = place;
        }
        // An older batch that is not cached may contain the offset.
        return fromSegmentStart && newest < SLOTS - 1 ? found : UNKNOWN;
    }

    static long location(int position, int sizeBytes) {
        return (long) position << 32 | sizeBytes;
    }

    public static int position(long location) {
        return (int) (location >>> 32);
    }

    public static int sizeBytes(long location) {
        return (int) location;
    }
}
