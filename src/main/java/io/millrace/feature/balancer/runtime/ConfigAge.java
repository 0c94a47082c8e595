package io.millrace.feature.balancer.runtime;

import io.millrace.cluster.isrmap.IsrMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks for how long the brokers' dynamic configs have been unchanged. A broker's report can show a cordon that has
 * since been removed, so replicas leave a cordoned directory only on a later report. Confined to the balancer's worker.
 */
final class ConfigAge {
    private @Nullable Map<Integer, Map<String, String>> configs;
    private long sinceMs;
    private long nowMs;

    void observe(Map<Integer, Map<String, String>> current, long nowMs) {
        if (!current.equals(configs)) {
            configs = current;
            sinceMs = nowMs;
        }
        this.nowMs = nowMs;
    }

    /** Returns whether a report of this age reflects the configs. One interval is allowed for applying them and for transit. */
    boolean precedesReport(long reportAgeMs) {
        return nowMs - reportAgeMs - IsrMap.INTERVAL_MS >= sinceMs;
    }
}
