package io.millrace.feature.views;

import io.millrace.common.Clock;

/**
 * Limits the time that a fetch spends on filtering one read of its partitions, so that the reader of an expensive view
 * gets a response long before its request times out. Thread-safe.
 */
final class FilterRound {
    static final long DURATION_NANOS = 200 * Clock.NANOS_PER_MS;

    private final Clock clock;
    private final long endNanos;
    private volatile boolean hasProgress;

    FilterRound(Clock clock) {
        this.clock = clock;
        this.endNanos = clock.nowNanos() + DURATION_NANOS;
    }

    void onProgress() {
        hasProgress = true;
    }

    /** A round does not end before some partition has advanced, however long it waited for a thread. */
    boolean isOver() {
        return hasProgress && clock.nowNanos() >= endNanos;
    }
}
