package io.millrace.http;

import io.millrace.common.Clock;
import io.millrace.service.hosted.Deadline;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** A deadline on the broker's clock and timers. Confined to its poll. */
public final class PollDeadline implements Deadline {
    private static final long MAX_FETCH_WAIT_MS = 500;
    private static final long PAUSE_MS = 50;

    private final Vertx vertx;
    private final Clock clock;
    private long deadlineNanos;

    public PollDeadline(Vertx vertx, Clock clock, long timeoutMs) {
        this.vertx = vertx;
        this.clock = clock;
        this.deadlineNanos = clock.nowNanos() + timeoutMs * 1_000_000;
    }

    @Override
    public void expire() {
        deadlineNanos = Math.min(deadlineNanos, clock.nowNanos());
    }

    @Override
    public long remainingMs() {
        return (deadlineNanos - clock.nowNanos()) / 1_000_000;
    }

    @Override
    public long fetchWaitMs() {
        return Math.max(0, Math.min(remainingMs(), MAX_FETCH_WAIT_MS));
    }

    @Override
    public Future<Void> pause() {
        return vertx.timer(Math.max(1, Math.min(remainingMs(), PAUSE_MS)), TimeUnit.MILLISECONDS)
                .<Void>mapEmpty()
                .recover(ended -> Future.failedFuture(new RequestRejectedException(
                        ProblemCode.NOT_READY, "The broker is shutting down. Read from another broker.")));
    }
}
