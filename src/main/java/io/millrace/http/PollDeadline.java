package io.millrace.http;

import io.millrace.common.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** The deadline of one poll. Confined to the poll. */
public final class PollDeadline {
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

    /** Ends the poll early because its client is no longer waiting. */
    public void expire() {
        deadlineNanos = Math.min(deadlineNanos, clock.nowNanos());
    }

    public long remainingMs() {
        return (deadlineNanos - clock.nowNanos()) / 1_000_000;
    }

    /** Returns the maximum wait of one fetch, which is bounded so that revoked partitions are noticed. */
    public long fetchWaitMs() {
        return Math.max(0, Math.min(remainingMs(), MAX_FETCH_WAIT_MS));
    }

    /** Waits briefly. Fails if the broker shuts down in the meantime, which cancels all timers. */
    public Future<Void> pause() {
        return vertx.timer(Math.max(1, Math.min(remainingMs(), PAUSE_MS)), TimeUnit.MILLISECONDS)
                .<Void>mapEmpty()
                .recover(ended -> Future.failedFuture(new RequestRejectedException(
                        ProblemCode.NOT_READY, "The broker is shutting down. Read from another broker.")));
    }
}
