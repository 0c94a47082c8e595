package io.millrace.monitoring;

import io.millrace.common.metrics.Traffic.Counts;
import java.util.List;

/**
 * A sample of a broker's metrics. Immutable.
 *
 * @param traffic client traffic since startup
 * @param produceP99Ms measured since the previous sample
 * @param usableBytes the free space of each log directory, in order
 */
public record NodeSample(
        long timeMs,
        Counts traffic,
        double produceP99Ms,
        double fetchP99Ms,
        double flushP99Ms,
        long logBytes,
        List<Long> usableBytes) {
    public NodeSample {
        usableBytes = List.copyOf(usableBytes);
    }
}
