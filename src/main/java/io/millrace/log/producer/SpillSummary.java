package io.millrace.log.producer;

import io.millrace.log.record.RequestProducerIds;
import java.util.function.Consumer;

/**
 * What stays on the heap of a {@link SpillFile}: its range of producer IDs and a Bloom filter, so that a new producer rarely costs a
 * disk read. Built while the file is written or checked, and immutable afterwards.
 */
final class SpillSummary implements Consumer<ProducerEntries> {
    /** Each ID sets four bits in one word. With a byte per ID, about 3% of the absent IDs pass. Empty if there was no heap for it. */
    private final long[] filter;

    private long lowestId = Long.MAX_VALUE;
    private long highestId = Long.MIN_VALUE;
    private long highestAllocatedId = -1;
    private long newestTimestampMs = Long.MIN_VALUE;
    private long producerCount;
    private long requestCount;
    private boolean sorted = true;

    SpillSummary(int filterBytes) {
        this.filter = new long[filterBytes / Long.BYTES];
    }

    @Override
    public void accept(ProducerEntries entries) {
        long producerId = entries.producerId();
        sorted &= producerId > highestId;
        lowestId = Math.min(lowestId, producerId);
        highestId = Math.max(highestId, producerId);
        if (RequestProducerIds.contains(producerId)) {
            requestCount++;
        } else {
            highestAllocatedId = Math.max(highestAllocatedId, producerId);
        }
        producerCount++;
        if (!entries.isTombstone()) {
            newestTimestampMs = Math.max(newestTimestampMs, entries.lastTimestampMs());
        }
        if (filter.length > 0) {
            long hash = hash(producerId);
            filter[wordOf(hash)] |= bitsOf(hash);
        }
    }

    boolean mayContain(long producerId) {
        if (producerId < lowestId || producerId > highestId) {
            return false;
        }
        long hash = hash(producerId);
        return filter.length == 0 || (filter[wordOf(hash)] & bitsOf(hash)) == bitsOf(hash);
    }

    /** The SplitMix64 finalizer. */
    private static long hash(long producerId) {
        long mixed = (producerId ^ (producerId >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private int wordOf(long hash) {
        return (int) (((hash >>> Integer.SIZE) * filter.length) >>> Integer.SIZE);
    }

    private static long bitsOf(long hash) {
        return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12)) | (1L << (hash >>> 18));
    }

    int filterBytes() {
        return filter.length * Long.BYTES;
    }

    long highestAllocatedId() {
        return highestAllocatedId;
    }

    long newestTimestampMs() {
        return newestTimestampMs;
    }

    /** Includes tombstones. */
    long producerCount() {
        return producerCount;
    }

    long requestCount() {
        return requestCount;
    }

    boolean isSorted() {
        return sorted;
    }
}
