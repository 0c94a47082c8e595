package io.millrace.cluster.isrmap;

import java.util.List;

/**
 * The part of a report that describes the broker as a whole. Immutable.
 *
 * @param produceP99Ms the p99 latency of produce requests in the last interval; 0 if there were none
 * @param logDirs in the order of {@code log.dirs}
 * @param checks the broker's readiness checks
 */
public record BrokerStatus(double produceP99Ms, List<LogDirReport> logDirs, List<Check> checks) {
    public BrokerStatus {
        logDirs = List.copyOf(logDirs);
        checks = List.copyOf(checks);
    }

    /** The result of one readiness check. */
    public record Check(String name, boolean healthy, String detail) {}
}
