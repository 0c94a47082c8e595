package io.millrace.coordinator.group.monitor;

/**
 * The thresholds of group alerts. Immutable.
 *
 * @param maxLag the maximum lag in records: {@code group.alert.lag.records}
 * @param ownerlessMs how long a partition may have no owner: {@code group.alert.ownerless.ms}
 * @param lossWarningMs how long before data loss to warn: {@code group.alert.retention.ms}
 * @param maxRebalancesPerHour the limit for unplanned rebalances: {@code group.alert.rebalances.per.hour}
 * @param clearAfterMs how long a group must be healthy before an alert is cleared: {@code group.alert.clear.ms}
 * @param stalledMs how long a partition with a consumer may have lag without progress: {@code
 *     group.alert.stalled.ms}
 */
public record AlertRules(
        long maxLag,
        long ownerlessMs,
        long lossWarningMs,
        int maxRebalancesPerHour,
        long clearAfterMs,
        long stalledMs) {

    /** The default thresholds. */
    public static final AlertRules DEFAULTS = new AlertRules(10_000, 60_000, 3_600_000, 1, 30_000, 90_000);
}
