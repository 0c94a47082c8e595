package io.millrace.server.memory;

/**
 * Derives the heap pressure level from periodic samples. One thread calls {@link #sample}; any thread may read the
 * results.
 */
final class HeapPressure {
    /** In order of increasing severity. */
    enum Level {
        NORMAL,
        /** An alert is raised. */
        FILLING,
        /** Requests that add state are rejected. */
        FULL,
        /** The broker does little but collect garbage: it fails its liveness check. */
        STUCK,
        /** The process must exit. */
        EXHAUSTED
    }

    private static final int FILLING_PERCENT = 80;
    private static final int FULL_PERCENT = 95;
    private static final int STUCK_GC_PERCENT = 75;
    private static final long WINDOW_MS = 5_000;
    private static final long NOT_LIVE_AFTER_MS = 10_000;
    private static final long EXIT_AFTER_MS = 30_000;

    /** A full collection takes about 1 ms for each MB, so measuring again at this rate costs less than 1 % of the time. */
    private static final long REMEASURE_MS_PER_MB = 200;

    private final HeapGauge gauge;
    private final long capacityBytes;
    private long windowStartMs;
    private long windowStartPausedMs;
    private long stuckMs;
    private long measuredMs;
    private volatile long liveBytes;
    private volatile Level level = Level.NORMAL;

    HeapPressure(HeapGauge gauge, long nowMs) {
        this.gauge = gauge;
        this.capacityBytes = gauge.capacityBytes();
        this.windowStartMs = nowMs;
        this.windowStartPausedMs = gauge.pausedMs();
        this.measuredMs = nowMs;
    }

    Level sample(long nowMs) {
        // The JVM measures by itself only when the heap is full: too late for a warning, and never after state was
        // deleted.
        boolean mayBeFilling = level != Level.NORMAL || gauge.tenuredBytes() * 100 >= capacityBytes * FILLING_PERCENT;
        if (mayBeFilling && nowMs - measuredMs > (capacityBytes >> 20) * REMEASURE_MS_PER_MB) {
            gauge.collect();
            measuredMs = nowMs;
        }
        boolean exhausted = gauge.takeExhausted();
        liveBytes = gauge.liveBytes();
        long percent = liveBytes * 100 / capacityBytes;
        if (nowMs - windowStartMs >= WINDOW_MS) {
            closeWindow(nowMs, percent >= FILLING_PERCENT);
        }
        // One oversized allocation on a heap that is not full fails only its own request.
        if ((exhausted && percent >= FULL_PERCENT) || stuckMs >= EXIT_AFTER_MS) {
            level = Level.EXHAUSTED;
        } else if (stuckMs >= NOT_LIVE_AFTER_MS) {
            level = Level.STUCK;
        } else if (percent >= FULL_PERCENT) {
            level = Level.FULL;
        } else {
            level = percent >= FILLING_PERCENT ? Level.FILLING : Level.NORMAL;
        }
        return level;
    }

    /** Long pauses with a heap that is not filling mean a frozen or starved process, which a restart does not help. */
    private void closeWindow(long nowMs, boolean filling) {
        long pausedMs = gauge.pausedMs();
        long lengthMs = nowMs - windowStartMs;
        boolean stuck = filling && (pausedMs - windowStartPausedMs) * 100 >= lengthMs * STUCK_GC_PERCENT;
        stuckMs = stuck ? stuckMs + Math.min(lengthMs, 2 * WINDOW_MS) : 0;
        windowStartMs = nowMs;
        windowStartPausedMs = pausedMs;
    }

    Level level() {
        return level;
    }

    long liveBytes() {
        return liveBytes;
    }

    long capacityBytes() {
        return capacityBytes;
    }
}
