package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Evaluates each kind of alert for one group. Owned by the monitor. Keeps the retention forecasts between checks. */
final class GroupFindings {
    private static final long HOUR_MS = 3_600_000;
    private static final long MINUTE_MS = 60_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** The lag is healthy again below this fraction of the limit. Between the two, the alert state does not change. */
    private static final double GOOD_LAG = 0.8;

    /** Data loss is no longer imminent above this multiple of the warning time. */
    private static final double GOOD_LOSS = 1.5;

    /** The smoothing weight of the latest change in lag. */
    private static final double SMOOTHING_WEIGHT = 0.2;

    private final AlertRules rules;
    private final Map<TopicPartition, RetentionForecast> forecasts = new HashMap<>();
    private final PoisonPillDetector poison = new PoisonPillDetector();

    private final StallDetector stalls;
    private long lastCheckMs = -1;
    private long previousLag;
    private double lagPerMs;
    private long awaitsSinceMs = NEVER;

    GroupFindings(AlertRules rules) {
        this.rules = rules;
        this.stalls = new StallDetector(rules.stalledMs());
    }

    /** Returns one finding for each kind of alert. */
    List<GroupFinding> evaluate(GroupLag look, long nowMs) {
        return List.of(
                lag(look, nowMs),
                owners(look),
                losses(look, nowMs),
                blockedRebalance(look, nowMs),
                rebalances(look, nowMs),
                poison.evaluate(look));
    }

    /** No alert is needed for a group that has just started or will catch up within an hour. */
    private GroupFinding lag(GroupLag look, long nowMs) {
        long lag = look.lag();
        long passedMs = nowMs - lastCheckMs;
        double change = lastCheckMs < 0 || passedMs <= 0 ? 0 : (double) (lag - previousLag) / passedMs;
        lagPerMs = lagPerMs == 0 ? change : lagPerMs + SMOOTHING_WEIGHT * (change - lagPerMs);
        lastCheckMs = nowMs;
        previousLag = lag;
        boolean begins = look.view().rebalances().stream()
                .anyMatch(rebalance -> nowMs - rebalance.startMs() - rebalance.durationMs() < MINUTE_MS);
        boolean catchesUp = lagPerMs < 0 && lag / -lagPerMs < HOUR_MS;
        Level level = lag < rules.maxLag() * GOOD_LAG
                ? Level.GOOD
                : lag > rules.maxLag() && !begins && !catchesUp ? Level.BAD : Level.BETWEEN;
        String worst = look.partitions().stream()
                .max(Comparator.comparingLong(partition -> partition.lag().orElse(0L)))
                .map(partition -> ", with the highest lag in " + partition.partition())
                .orElse("");
        return new GroupFinding(
                Kind.LAG,
                level,
                "Group " + look.groupId() + " has a lag of " + Amounts.count(lag, "record") + " ("
                        + Amounts.duration(look.lagMs()) + ")" + worst + ". The threshold is "
                        + Amounts.count(rules.maxLag(), "record") + ".");
    }

    /** An empty group is reported for unowned partitions only while it has lag. */
    private static GroupFinding owners(GroupLag look) {
        boolean inhabited = !look.view().members().isEmpty();
        List<TopicPartition> ownerless = look.partitions().stream()
                .filter(partition -> partition.ownerId().isEmpty())
                .filter(partition -> inhabited || partition.lag().orElse(0L) > 0)
                .map(PartitionLag::partition)
                .toList();
        String named = ownerless.stream().limit(3).map(TopicPartition::toString).collect(Collectors.joining(", "));
        String more = ownerless.size() > 3 ? " and " + (ownerless.size() - 3) + " more" : "";
        return new GroupFinding(
                Kind.NO_OWNER,
                ownerless.isEmpty() ? Level.GOOD : Level.BAD,
                ownerless.isEmpty()
                        ? "Every partition of group " + look.groupId() + " is assigned to a member."
                        : "No member of group " + look.groupId() + " is assigned " + named + more + ".");
    }

    private GroupFinding losses(GroupLag look, long nowMs) {
        Optional<Loss> worst = Optional.empty();
        for (PartitionLag partition : look.partitions()) {
            Optional<Long> untilMs = forecasts
                    .computeIfAbsent(partition.partition(), unused -> new RetentionForecast())
                    .msUntilLoss(partition, nowMs);
            if (untilMs.isPresent()
                    && (worst.isEmpty() || untilMs.get() < worst.get().untilMs())) {
                worst = Optional.of(new Loss(partition, untilMs.get()));
            }
        }
        forecasts
                .keySet()
                .retainAll(
                        look.partitions().stream().map(PartitionLag::partition).collect(Collectors.toSet()));
        return loss(look.groupId(), worst);
    }

    private record Loss(PartitionLag partition, long untilMs) {}

    private GroupFinding loss(String groupId, Optional<Loss> worst) {
        if (worst.isEmpty()) {
            return new GroupFinding(
                    Kind.DATA_LOSS,
                    Level.GOOD,
                    "Group " + groupId + " is consuming records before retention deletes them.");
        }
        PartitionLag partition = worst.get().partition();
        long untilMs = worst.get().untilMs();
        Level level = untilMs < rules.lossWarningMs()
                ? Level.BAD
                : untilMs > rules.lossWarningMs() * GOOD_LOSS ? Level.GOOD : Level.BETWEEN;
        String message = partition.lost() > 0
                ? "Group " + groupId + " has lost " + Amounts.count(partition.lost(), "record") + " from "
                        + partition.partition() + ". The data was deleted before the group consumed it."
                : "Group " + groupId + " will lose data from " + partition.partition() + " in "
                        + Amounts.duration(Math.max(MINUTE_MS, untilMs))
                        + ". Retention will delete records that the group has not consumed.";
        return new GroupFinding(Kind.DATA_LOSS, level, message);
    }

    /**
     * In Kafka's protocol, all members wait for the slowest one, up to its own timeout. A healthy member needs less
     * than a minute.
     */
    private GroupFinding blockedRebalance(GroupLag look, long nowMs) {
        List<MemberView> awaited = look.view().members().stream()
                .filter(MemberView::blocksRebalance)
                .toList();
        awaitsSinceMs = awaited.isEmpty() ? NEVER : Math.min(awaitsSinceMs, nowMs);
        GroupFinding stall = stalls.evaluate(look, nowMs);
        if (awaited.isEmpty() || nowMs - awaitsSinceMs < MINUTE_MS) {
            return stall;
        }
        MemberView first = awaited.get(0);
        String more = awaited.size() > 1 ? " and " + (awaited.size() - 1) + " more" : "";
        return new GroupFinding(
                Kind.STANDSTILL,
                Level.BAD,
                "Group " + look.groupId() + " is not consuming. Its rebalance is waiting for "
                        + first.client().clientId() + " at "
                        + first.client().clientHost().replaceFirst("^/", "") + more
                        + " to rejoin. Restart that consumer.");
    }

    private GroupFinding rebalances(GroupLag look, long nowMs) {
        List<String> troubles = look.view().rebalances().stream()
                .filter(rebalance -> nowMs - rebalance.startMs() - rebalance.durationMs() < HOUR_MS)
                .flatMap(rebalance -> rebalance.failureReason().stream())
                .toList();
        int count = troubles.size();
        return new GroupFinding(
                Kind.REBALANCES,
                count > rules.maxRebalancesPerHour() ? Level.BAD : Level.GOOD,
                count == 0
                        ? "Group " + look.groupId() + " had no member failures in the last hour."
                        : "Group " + look.groupId() + " rebalanced " + count
                                + " times in the last hour because of member failures (the threshold is "
                                + rules.maxRebalancesPerHour() + "). Last cause: " + troubles.get(count - 1) + ".");
    }
}
