package io.millrace.monitoring.prometheus;

import io.micrometer.core.instrument.Clock;
import io.vertx.core.Vertx;

/**
 * The registry's clock, whose wall time advances once a second. A timer reads the wall time twice per value, only to
 * expire windows of a minute or more, and with the system clock that is a third of its cost. Durations are measured
 * with the monotonic time, which is exact. Thread-safe because its state is one volatile field.
 */
final class CoarseClock implements Clock {
    private static final long TICK_MS = 1_000;

    private volatile long wallTimeMs = SYSTEM.wallTime();

    /** Advances the wall time until Vert.x is closed. */
    void start(Vertx vertx) {
        vertx.setPeriodic(TICK_MS, tick -> wallTimeMs = SYSTEM.wallTime());
    }

    @Override
    public long wallTime() {
        return wallTimeMs;
    }

    @Override
    public long monotonicTime() {
        return SYSTEM.monotonicTime();
    }
}
