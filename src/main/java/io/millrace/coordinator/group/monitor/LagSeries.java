package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A time series of a group's lag, for charts: columns of equal length, oldest first. Immutable.
 *
 * @param lags the total lag of all partitions
 * @param partitions the lag by partition, highest first; a value is empty where the lag was unknown
 */
public record LagSeries(List<Long> timesMs, List<Long> lags, Map<TopicPartition, List<Optional<Long>>> partitions) {
    /** The empty series of an unknown group. */
    public static final LagSeries NONE = new LagSeries(List.of(), List.of(), Map.of());

    public LagSeries {
        timesMs = List.copyOf(timesMs);
        lags = List.copyOf(lags);
        partitions = Collections.unmodifiableMap(new LinkedHashMap<>(partitions)); // Preserves the order.
    }
}
