package io.millrace.cli.bench;

import io.millrace.common.Clock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The stop condition of a load: a record count or a duration. Thread-safe because its counter is atomic. */
final class LoadLimit {
    private final Clock clock;
    private final long deadlineNanos;
    private final long maxRecords;
    private final AtomicLong taken = new AtomicLong();
    private volatile LongSupplier total = () -> Long.MAX_VALUE;

    LoadLimit(Clock clock, long maxRecords, double seconds) {
        this.clock = clock;
        this.maxRecords = maxRecords;
        this.deadlineNanos = clock.nowNanos() + (long) (seconds * 1e9);
    }

    /** Claims one more record. Returns false once the limit is reached. */
    boolean tryAcquire() {
        return !isReached() && taken.getAndIncrement() < maxRecords;
    }

    boolean isReached() {
        long takenNow = taken.get();
        return takenNow >= maxRecords || takenNow >= total.getAsLong() || clock.nowNanos() - deadlineNanos >= 0;
    }

    /** Limits the load to a total that is determined later. Until then, the supplier returns a very large number. */
    void limitTo(LongSupplier laterTotal) {
        total = laterTotal;
    }
}
