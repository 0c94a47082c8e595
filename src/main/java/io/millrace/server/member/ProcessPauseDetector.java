package io.millrace.server.member;

import io.millrace.common.Clock;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/**
 * Detects that this process, or its host, was just paused for so long that the other brokers declared it dead. The
 * broker learns that from them only seconds later, and until then clients would wait in vain.
 *
 * <p>Thread-safe because both timestamps are volatile and only one timer writes them.
 */
public final class ProcessPauseDetector {
    /** Longer than the heartbeat timeout, so that a broker that is still a member resumes immediately. */
    private static final long PAUSE_THRESHOLD_NANOS = TimeUnit.SECONDS.toNanos(6);

    /** How long the membership view may take to reflect what happened during the pause. */
    private static final long STALE_VIEW_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long TICK_MS = 500;

    private final Clock clock;
    private volatile long lastTickNanos;
    private volatile long trustedFromNanos;

    public ProcessPauseDetector(Clock clock) {
        this.clock = clock;
        this.lastTickNanos = clock.nowNanos();
        this.trustedFromNanos = lastTickNanos;
    }

    /** Checks periodically until Vert.x is closed. */
    public void start(Vertx vertx) {
        tick();
        vertx.setPeriodic(TICK_MS, ignored -> tick());
    }

    void tick() {
        long nowNanos = clock.nowNanos();
        if (nowNanos - lastTickNanos >= PAUSE_THRESHOLD_NANOS) {
            trustedFromNanos = nowNanos + STALE_VIEW_NANOS;
        }
        lastTickNanos = nowNanos;
    }

    /** Also correct immediately after the process resumes, before the timer has fired. */
    boolean wasRecentlyPaused() {
        long nowNanos = clock.nowNanos();
        return nowNanos - lastTickNanos >= PAUSE_THRESHOLD_NANOS || nowNanos - trustedFromNanos < 0;
    }
}
