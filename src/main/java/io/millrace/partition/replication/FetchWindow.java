package io.millrace.partition.replication;

import java.util.concurrent.Semaphore;

/**
 * How many bytes a follower requests from one leader. A partition has one fetch in flight, so it replicates at most one response per
 * round trip. The size doubles while responses are full and the round trip dominates their duration, and halves when their transfer
 * does. It thus settles at a few times the product of bandwidth and round trip. Owned by the fetching context.
 */
final class FetchWindow {
    static final int MIN_RESPONSE_BYTES = 256 << 10;
    static final int MAX_RESPONSE_BYTES = 4 << 20;
    /** The window holds this many responses, in flight or not yet applied. */
    static final int RESPONSES = 4;

    private static final int GROW_BELOW_ROUND_TRIPS = 3;
    private static final int SHRINK_ABOVE_ROUND_TRIPS = 8;
    /** A window that is not filled for this long returns its memory, and measures the round trip again. */
    private static final long UNUSED_NANOS = 2_000_000_000L;

    /** One permit for each byte above the minimum window, shared by all leaders. */
    private final Semaphore memory;

    private int responseBytes = MIN_RESPONSE_BYTES;
    private long roundTripNanos = Long.MAX_VALUE;
    private long lastFullNanos;

    FetchWindow(Semaphore memory, long nowNanos) {
        this.memory = memory;
        this.lastFullNanos = nowNanos;
    }

    int responseBytes() {
        return responseBytes;
    }

    int totalBytes() {
        return RESPONSES * responseBytes;
    }

    void onResponse(int sizeBytes, long sentNanos, long nowNanos) {
        long tookNanos = nowNanos - sentNanos;
        roundTripNanos = Math.min(roundTripNanos, tookNanos);
        if (sizeBytes >= responseBytes * 3 / 4) { // Batches are not split, so a full response has some room left.
            lastFullNanos = nowNanos;
            if (tookNanos < GROW_BELOW_ROUND_TRIPS * roundTripNanos) {
                grow();
            } else if (tookNanos > SHRINK_ABOVE_ROUND_TRIPS * roundTripNanos) {
                shrinkTo(responseBytes / 2);
            }
        } else if (nowNanos - lastFullNanos > UNUSED_NANOS) {
            lastFullNanos = nowNanos;
            roundTripNanos = tookNanos;
            shrinkTo(responseBytes / 2);
        }
    }

    void reset() {
        shrinkTo(MIN_RESPONSE_BYTES);
    }

    private void grow() {
        if (responseBytes < MAX_RESPONSE_BYTES && memory.tryAcquire(totalBytes())) {
            responseBytes *= 2;
        }
    }

    private void shrinkTo(int bytes) {
        int next = Math.max(MIN_RESPONSE_BYTES, bytes);
        memory.release(RESPONSES * (responseBytes - next));
        responseBytes = next;
    }
}
