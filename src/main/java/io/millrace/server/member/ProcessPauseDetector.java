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
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(6);

    /** How long the membership view may take to reflect what happened during the pause. */
    private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long BEAT_MS = 500;

    private final Clock clock;
    private volatile long beatNanos;
    private volatile long trustedFromNanos;

    public ProcessPauseDetector(Clock clock) {
        this.clock = clock;
        this.beatNanos = clock.nowNanos();
        this.trustedFromNanos = beatNanos;
    }

    /** Checks periodically until Vert.x is closed. */
    public void watch(Vertx vertx) {
        beat();
        vertx.setPeriodic(BEAT_MS, ignored -> beat());
    }

    void beat() {
        long nowNanos = clock.nowNanos();
        if (nowNanos - beatNanos >= LONG_NANOS) {
            trustedFromNanos = nowNanos + DOUBT_NANOS;
        }
        beatNanos = nowNanos;
    }

    /** Also correct immediately after the process resumes, before the timer has fired. */
    boolean isRecent() {
        long nowNanos = clock.nowNanos();
        return nowNanos - beatNanos >= LONG_NANOS || nowNanos - trustedFromNanos < 0;
    }
}
