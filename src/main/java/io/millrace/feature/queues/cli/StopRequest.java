package io.millrace.feature.queues.cli;

import io.millrace.common.SystemClock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Whether a worker is to stop. It then starts no more jobs, and gives the running ones the stop timeout. Thread-safe. */
final class StopRequest {
    private final Duration timeout;
    private final CountDownLatch requested = new CountDownLatch(1);
    private final AtomicLong requestedAtMs = new AtomicLong(Long.MAX_VALUE);

    StopRequest(Duration timeout) {
        this.timeout = timeout;
    }

    void request() {
        requestedAtMs.accumulateAndGet(SystemClock.INSTANCE.monotonicMs(), Math::min);
        requested.countDown();
    }

    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Returns whether the stop is requested within this time. */
    boolean await(long timeoutMs) throws InterruptedException {
        return requested.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    boolean isOverdue() {
        return isRequested() && SystemClock.INSTANCE.monotonicMs() - requestedAtMs.get() >= timeout.toMillis();
    }
}
