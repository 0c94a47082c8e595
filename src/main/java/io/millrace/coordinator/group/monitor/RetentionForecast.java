package io.millrace.coordinator.group.monitor;

import java.util.Optional;

/**
 * Predicts when retention will delete records that a group has not consumed in one partition. Owned by the monitor,
 * which feeds it successive checks.
 *
 * <p>The time margin shrinks with the clock. The size margin shrinks at the produce rate, which is measured between
 * checks. A group that catches up first loses nothing.
 */
final class RetentionForecast {
    /** The smoothing weight of the latest measurement. A rate converges within about ten checks. */
    private static final double SMOOTHING_WEIGHT = 0.2;

    private long lastCheckMs = -1;
    private long lag;
    private Optional<Long> spareBytes = Optional.empty();
    private double bytesPerMs;
    private double lagPerMs;

    /**
     * Records one check and returns the milliseconds until the first record is lost, or empty if no loss is expected.
     */
    Optional<Long> msUntilLoss(PartitionLag partition, long nowMs) {
        Optional<LogView.FirstUnconsumed> unread = partition.log().flatMap(LogView::firstUnconsumed);
        long records = partition.lag().orElse(0L);
        measure(records, unread.flatMap(LogView.FirstUnconsumed::spareBytes), nowMs);
        if (partition.lost() > 0) {
            return Optional.of(0L);
        }
        if (records == 0 || unread.isEmpty()) {
            return Optional.empty();
        }
        long byTime = unread.get()
                .expiresMs()
                .map(expiresMs -> Math.max(0, expiresMs - nowMs))
                .orElse(Long.MAX_VALUE);
        long untilLoss = Math.min(byTime, bySize(unread.get()));
        boolean catchesUp = lagPerMs < 0 && records / -lagPerMs < untilLoss;
        return untilLoss == Long.MAX_VALUE || catchesUp ? Optional.empty() : Optional.of(untilLoss);
    }

    private long bySize(LogView.FirstUnconsumed unread) {
        if (unread.spareBytes().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long spare = Math.max(0, unread.spareBytes().get());
        return bytesPerMs > 0 ? (long) (spare / bytesPerMs) : Long.MAX_VALUE;
    }

    private void measure(long nextLag, Optional<Long> nextSpareBytes, long nowMs) {
        long passedMs = nowMs - lastCheckMs;
        if (lastCheckMs >= 0 && passedMs > 0) {
            lagPerMs = smooth(lagPerMs, (double) (nextLag - lag) / passedMs);
            if (spareBytes.isPresent() && nextSpareBytes.isPresent()) {
                long eaten = spareBytes.get() - nextSpareBytes.get();
                // The margin grows when the group reaches the next segment, which says nothing about the produce rate.
                bytesPerMs = eaten < 0 ? bytesPerMs : smooth(bytesPerMs, (double) eaten / passedMs);
            }
        }
        lastCheckMs = nowMs;
        lag = nextLag;
        spareBytes = nextSpareBytes;
    }

    private static double smooth(double before, double measured) {
        return before == 0 ? measured : before + SMOOTHING_WEIGHT * (measured - before);
    }
}
