package io.millrace.common.concurrent;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The share of a disk's or the CPUs' time that background work may use while clients are writing. Time is budgeted instead of bytes,
 * so the budget needs no configuration and shrinks when the device slows down. Thread-safe and lock-free.
 */
final class TimeBudget {
    /** Without a write for this long, background work runs at full speed. */
    static final long FOREGROUND_NANOS = 250_000_000;
    /** Bounds the pause after one slow operation. */
    static final long MAX_PAUSE_NANOS = 100_000_000;

    private final double share;
    /** When the time that was used so far is paid off. */
    private final AtomicLong paidOffNanos;

    private volatile long foregroundUntilNanos;

    /** @param share seconds of work per second, which can exceed 1 for several CPUs */
    TimeBudget(double share, long nowNanos) {
        this.share = share;
        this.paidOffNanos = new AtomicLong(nowNanos);
        this.foregroundUntilNanos = nowNanos;
    }

    void onForeground(long nowNanos) {
        if (foregroundUntilNanos - nowNanos < FOREGROUND_NANOS / 2) { // Most calls leave the cache line shared.
            foregroundUntilNanos = nowNanos + FOREGROUND_NANOS;
        }
    }

    boolean isShared(long nowNanos) {
        return foregroundUntilNanos - nowNanos > 0;
    }

    /** Charges time that was used between two instants, and returns how long the caller should pause. */
    long charge(long usedNanos, long startNanos, long nowNanos) {
        if (usedNanos <= 0 || !isShared(nowNanos)) {
            return 0;
        }
        long costNanos = (long) (usedNanos / share);
        long paidOff = paidOffNanos.updateAndGet(before -> {
            long debtNanos = Math.max(before - nowNanos, startNanos - nowNanos) + costNanos;
            return nowNanos + Math.min(debtNanos, MAX_PAUSE_NANOS);
        });
        return Math.max(0, paidOff - nowNanos);
    }
}
