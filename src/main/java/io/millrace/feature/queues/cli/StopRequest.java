package io.millrace.feature.queues.cli;

import io.millrace.common.SystemClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Whether a worker is to stop, and why. It then starts no more jobs, and gives the running ones the stop timeout. Thread-safe. */
final class StopRequest {
    private static final long NEVER = Long.MAX_VALUE;

    private final Duration timeout;
    private final CountDownLatch signaled = new CountDownLatch(1);
    private final AtomicLong requestedAtMs = new AtomicLong(NEVER);
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    StopRequest(Duration timeout) {
        this.timeout = timeout;
    }

    void onSignal() {
        request();
        signaled.countDown();
    }

    void onFailure(RuntimeException cause) {
        failure.compareAndSet(null, cause);
        request();
    }

    private void request() {
        requestedAtMs.accumulateAndGet(SystemClock.INSTANCE.monotonicMs(), Math::min);
    }

    boolean isRequested() {
        return requestedAtMs.get() != NEVER;
    }

    /** Returns the first failure. */
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns whether a signal has arrived by the end of this time. */
    boolean awaitSignal(long timeoutMs) throws InterruptedException {
        return signaled.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    boolean isOverdue() {
        return isRequested() && SystemClock.INSTANCE.monotonicMs() - requestedAtMs.get() >= timeout.toMillis();
    }
}
