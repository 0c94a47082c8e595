package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates each kind of alert for one group. What is unknown neither raises nor clears an alert. Owned by the monitor. */
final class GroupFindings {
    private static final long HOUR_MS = 3_600_000;

    /** The lag is healthy again below this fraction of the limit. Between the two, the alert state does not change. */
    private static final double GOOD_LAG = 0.8;

    private static final Set<HealthStatus> NO_PROGRESS =
            Set.of(HealthStatus.UNKNOWN, HealthStatus.STOPPED, HealthStatus.STALLED);

    private final AlertRules rules;
    private final PoisonPillDetector poison = new PoisonPillDetector();

    /** The partitions in which each kind was last found. A kind that this coordinator has never found is absent. */
    private final Map<Kind, Set<TopicPartition>> affected = new EnumMap<>(Kind.class);

    private long firstCheckMs = Long.MAX_VALUE;

    GroupFindings(AlertRules rules) {
        this.rules = rules;
    }

    /** Returns one finding for each kind of alert, given a check whose health has been evaluated. */
    List<GroupFinding> evaluate(GroupLag check, long nowMs) {
        firstCheckMs = Math.min(firstCheckMs, nowMs);
        return List.of(
                lag(check),
                health(check, HealthStatus.FALLING_BEHIND, Kind.FALLING_BEHIND),
                health(check, HealthStatus.STOPPED, Kind.NO_OWNER),
                health(check, HealthStatus.LOSING_RECORDS, Kind.DATA_LOSS),
                health(check, HealthStatus.STALLED, Kind.STANDSTILL),
                rebalances(check, nowMs),
                poison(check));
    }

    private GroupFinding health(GroupLag check, HealthStatus status, Kind kind) {
        if (check.has(status)) {
            affected.put(
                    kind,
                    check.partitions().stream()
                            .filter(partition -> partition.has(status))
                            .map(PartitionLag::partition)
                            .collect(Collectors.toSet()));
            return new GroupFinding(kind, Level.BAD, HealthMessages.explain(check, status));
        }
        boolean mayBeBlocked = status == HealthStatus.STALLED
                && check.view().members().stream().anyMatch(MemberView::blocksRebalance);
        boolean isKnown = check.isLagKnown()
                && !mayBeBlocked
                && suspects(check, kind)
                        .allMatch(partition -> partition.health().isObserved());
        return new GroupFinding(
                kind,
                isKnown ? Level.GOOD : Level.BETWEEN,
                "Group " + check.groupId() + " is no longer " + status.label().replace('_', ' ') + ".");
    }

    /**
     * Returns the partitions whose health decides whether a condition is gone. An earlier coordinator may have found it in any. One
     * that a group has never committed can stay unknown for as long as it gets no records, so it counts only if all are like it.
     */
    private Stream<PartitionLag> suspects(GroupLag check, Kind kind) {
        Set<TopicPartition> known = affected.get(kind);
        boolean hasCommitted = check.sinceCommitMs().isPresent();
        return check.partitions().stream()
                .filter(partition -> known == null || known.contains(partition.partition()))
                .filter(partition -> !(hasCommitted && partition.isLagAssumed()));
    }

    /** The failures that an earlier coordinator has counted are over only when the group makes progress. */
    private GroupFinding poison(GroupLag check) {
        GroupFinding found = poison.evaluate(check);
        if (found.level() == Level.BAD) {
            affected.put(Kind.POISON, Set.of());
            return found;
        }
        boolean mayBeStuck = suspects(check, Kind.POISON)
                .map(partition -> partition.health().progress())
                .anyMatch(NO_PROGRESS::contains);
        return mayBeStuck ? new GroupFinding(Kind.POISON, Level.BETWEEN, found.message()) : found;
    }

    /** No alert is needed for a group that keeps up with a high rate, or will catch up within an hour. */
    private GroupFinding lag(GroupLag check) {
        long lag = check.lag();
        Health health = check.health();
        boolean lasting = health.status().isUnhealthy() || health.catchUpMs().orElse(0L) >= HOUR_MS;
        Level level = lag > rules.maxLag() && lasting
                ? Level.BAD
                : (check.isLagKnown() && lag < rules.maxLag() * GOOD_LAG) || health.status() == HealthStatus.KEEPING_UP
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
        if (count > rules.maxRebalancesPerHour()) {
            affected.put(Kind.REBALANCES, Set.of());
        }
        // The history does not include the rebalances under an earlier coordinator.
        boolean isKnown = affected.containsKey(Kind.REBALANCES) || nowMs - firstCheckMs >= HOUR_MS;
        return new GroupFinding(
                Kind.REBALANCES,
                count > rules.maxRebalancesPerHour() ? Level.BAD : isKnown ? Level.GOOD : Level.BETWEEN,
                count == 0
                        ? "Group " + check.groupId() + " had no member failures in the last hour."
                        : "Group " + check.groupId() + " rebalanced " + count
                                + " times in the last hour because of member failures (the threshold is "
                                + rules.maxRebalancesPerHour() + "). Last cause: " + troubles.get(count - 1) + ".");
    }
}
