package io.millrace.coordinator.group.monitor;

import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;
import java.util.Comparator;
import java.util.List;

/** Evaluates each kind of alert for one group. Owned by the monitor. */
final class GroupFindings {
    private static final long HOUR_MS = 3_600_000;

    /** The lag is healthy again below this fraction of the limit. Between the two, the alert state does not change. */
    private static final double GOOD_LAG = 0.8;

    private final AlertRules rules;
    private final PoisonPillDetector poison = new PoisonPillDetector();

    GroupFindings(AlertRules rules) {
        this.rules = rules;
    }

    /** Returns one finding for each kind of alert, given a check whose health has been evaluated. */
    List<GroupFinding> evaluate(GroupLag check, long nowMs) {
        return List.of(
                lag(check),
                health(check, HealthStatus.FALLING_BEHIND, Kind.FALLING_BEHIND),
                health(check, HealthStatus.STOPPED, Kind.NO_OWNER),
                health(check, HealthStatus.LOSING_RECORDS, Kind.DATA_LOSS),
                health(check, HealthStatus.STALLED, Kind.STANDSTILL),
                rebalances(check, nowMs),
                poison.evaluate(check));
    }

    /** An unavailable leader neither raises nor clears an alert. */
    private static GroupFinding health(GroupLag check, HealthStatus status, Kind kind) {
        return check.has(status)
                ? new GroupFinding(kind, Level.BAD, HealthMessages.explain(check, status))
                : new GroupFinding(
                        kind,
                        check.isLagKnown() ? Level.GOOD : Level.BETWEEN,
                        "Group " + check.groupId() + " is no longer "
                                + status.label().replace('_', ' ') + ".");
    }

    /** No alert is needed for a group that keeps up with a high rate, or will catch up within an hour. */
    private GroupFinding lag(GroupLag check) {
        long lag = check.lag();
        Health health = check.health();
        boolean lasting = health.status().isUnhealthy() || health.catchUpMs().orElse(0L) >= HOUR_MS;
        Level level = lag > rules.maxLag() && lasting
                ? Level.BAD
                : lag < rules.maxLag() * GOOD_LAG || health.status() == HealthStatus.KEEPING_UP
                        ? Level.GOOD
                        : Level.BETWEEN;
        String worst = check.partitions().stream()
                .max(Comparator.comparingLong(partition -> partition.lag().orElse(0L)))
                .map(partition -> ", with the highest lag in " + partition.partition())
                .orElse("");
        return new GroupFinding(
                Kind.LAG,
                level,
                "Group " + check.groupId() + " has a lag of " + Amounts.count(lag, "record") + " ("
                        + Amounts.duration(check.lagMs()) + ")" + worst + ". The threshold is "
                        + Amounts.count(rules.maxLag(), "record") + ".");
    }

    private GroupFinding rebalances(GroupLag check, long nowMs) {
        List<String> troubles = check.view().rebalances().stream()
                .filter(rebalance -> nowMs - rebalance.startMs() - rebalance.durationMs() < HOUR_MS)
                .flatMap(rebalance -> rebalance.failureReason().stream())
                .toList();
        int count = troubles.size();
        return new GroupFinding(
                Kind.REBALANCES,
                count > rules.maxRebalancesPerHour() ? Level.BAD : Level.GOOD,
                count == 0
                        ? "Group " + check.groupId() + " had no member failures in the last hour."
                        : "Group " + check.groupId() + " rebalanced " + count
                                + " times in the last hour because of member failures (the threshold is "
                                + rules.maxRebalancesPerHour() + "). Last cause: " + troubles.get(count - 1) + ".");
    }
}
