package io.millrace.feature.tiering.s3;

import io.millrace.common.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** Projects the requests of the last hour onto a month. Sampled by one thread; any thread may read it. */
public final class RequestRate {
    private static final long WINDOW_MS = 3_600_000;
    private static final double MONTH_MS = 30 * 24 * 3_600_000.0;

    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Supplier<RequestCounts> total;
    private final Clock clock;
    private volatile Sample oldest;

    private record Sample(long atMs, RequestCounts total) {}

    public RequestRate(Supplier<RequestCounts> total, Clock clock) {
        this.total = total;
        this.clock = clock;
        this.oldest = new Sample(clock.monotonicMs(), total.get());
    }

    /** Takes a sample. Call every few seconds. */
    public void sample() {
        long nowMs = clock.monotonicMs();
        samples.addLast(new Sample(nowMs, total.get()));
        while (nowMs - samples.getFirst().atMs() >= WINDOW_MS) {
            oldest = samples.removeFirst();
        }
    }

    public RequestCounts total() {
        return total.get();
    }

    /** Returns the window that the projection is based on, which is less than an hour after a start. */
    public long windowMs() {
        return Math.max(1, clock.monotonicMs() - oldest.atMs());
    }

    public RequestCounts perMonth() {
        return total.get().minus(oldest.total()).times(MONTH_MS / windowMs());
    }
}
