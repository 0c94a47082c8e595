package io.millrace.common.metrics;

/** The values that a {@link Latency} has recorded since the previous read. Confined to one reader. */
public final class LatencyWindow {
    private final Latency first;
    private final Latency second;
    private long[] before;

    public LatencyWindow(Latency latency) {
        this(latency, new Latency());
    }

    /** Creates a window over the values of both. */
    public LatencyWindow(Latency first, Latency second) {
        this.first = first;
        this.second = second;
        this.before = first.plus(second).counts();
    }

    /** The quantile since the last call, in milliseconds; 0 when nothing was recorded. */
    public double nextQuantileMs(double quantile) {
        long[] now = first.plus(second).counts();
        long[] since = new long[now.length];
        for (int index = 0; index < now.length; index++) {
            since[index] = now[index] - before[index];
        }
        before = now;
        return Latency.quantileMs(since, quantile);
    }
}
