package io.millrace.monitoring;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Estimates when log directories will be full at their recent growth rate. Stateless. */
public final class DiskForecast {
    /** The history needed before a growth rate is extrapolated over days. */
    private static final long STABLE_HISTORY_MS = 600_000;

    /**
     * The minimum history. A burst predicts minutes but not hours: it is extrapolated to ten times its observed
     * duration.
     */
    private static final long MIN_HISTORY_MS = 60_000;

    private static final int AHEAD = 10;

    private static final long NEGLIGIBLE_BYTES = 1 << 20;

    private static final double MS_PER_HOUR = 3_600_000;

    private DiskForecast() {}

    /**
     * Estimates the hours left from the last day, if known, or from the last hour or minutes if they show faster
     * growth. Empty for a full directory.
     *
     * @param usableBytes the current free space, which may have grown since the last sample
     */
    public static OptionalDouble hoursLeft(NodeHistory history, int index, long usableBytes) {
        if (usableBytes < NEGLIGIBLE_BYTES) {
            return OptionalDouble.empty();
        }
        List<NodeSample> hour = history.hour().all();
        return Stream.of(history.day().all(), hour, latest(hour, STABLE_HISTORY_MS), latest(hour, MIN_HISTORY_MS))
                .flatMapToDouble(samples -> hoursLeft(samples, index, usableBytes).stream())
                .min();
    }

    /** Returns the most recent samples that cover at least the given time, if there are enough. */
    static List<NodeSample> latest(List<NodeSample> samples, long coveredMs) {
        int first = samples.size() - 1;
        while (first > 0
                && samples.get(samples.size() - 1).timeMs() - samples.get(first).timeMs() < coveredMs) {
            first--;
        }
        return samples.subList(Math.max(0, first), samples.size());
    }

    /**
     * Returns the hours until a directory is full; empty if it is not growing or the history is too short.
     *
     * @param samples oldest first
     * @param index the index of the directory
     * @param left the current free bytes
     */
    static OptionalDouble hoursLeft(List<NodeSample> samples, int index, long left) {
        if (samples.isEmpty()) {
            return OptionalDouble.empty();
        }
        NodeSample first = samples.get(0);
        NodeSample last = samples.get(samples.size() - 1);
        long tookMs = last.timeMs() - first.timeMs();
        if (tookMs < MIN_HISTORY_MS || index >= first.usableBytes().size()) {
            return OptionalDouble.empty();
        }
        double bytesOfMs = (double) (first.usableBytes().get(index) - left) / tookMs;
        if (bytesOfMs <= 0 || (tookMs < STABLE_HISTORY_MS && left / bytesOfMs > AHEAD * (double) tookMs)) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(left / bytesOfMs / MS_PER_HOUR);
    }
}
