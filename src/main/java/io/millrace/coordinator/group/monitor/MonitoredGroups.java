package io.millrace.coordinator.group.monitor;

import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The lag monitoring state of the groups that a broker coordinates: a summary of each group, plus alerts and history
 * for the {@linkplain TrackedGroups tracked} ones. Owned by the monitor's thread, except that any thread may read the
 * summaries.
 */
public final class MonitoredGroups {

    private static final int KEPT_ROUNDS = 720;
    private static final int KEPT_GROUPS = 1_000;
    private static final int KEPT_PARTITIONS = 2_000;

    private final Map<String, GroupSummary> summaries = new ConcurrentHashMap<>();
    private final Map<Integer, Set<String>> idsByShard = new HashMap<>();
    private final Map<String, Long> rebalanceCounts = new HashMap<>();
    private final Map<String, HealthEvaluator> evaluators = new HashMap<>();
    private final AlertRules rules;
    private final TrackedGroups tracked;
    private final GroupAlerts alerts;
    private final LagHistory history = new LagHistory(KEPT_ROUNDS, KEPT_GROUPS, KEPT_PARTITIONS);

    private final BiConsumer<String, Rebalance> onRebalance;
    private Map<String, Long> inheritedIntervalsMs = Map.of();
    private int untrackedWithMembers;

    /**
     * Creates an empty set of groups.
     *
     * @param maxTrackedWeight see {@link TrackedGroups}
     * @param onRebalance receives the rebalances that a tracked group has finished since its previous check
     */
    public MonitoredGroups(AlertRules rules, long maxTrackedWeight, BiConsumer<String, Rebalance> onRebalance) {
        this.rules = rules;
        this.alerts = new GroupAlerts(rules);
        this.tracked = new TrackedGroups(maxTrackedWeight, this::evicted);
        this.onRebalance = onRebalance;
    }

    public void beginRound(long nowMs) {
        history.beginRound(nowMs);
        untrackedWithMembers = 0;
    }

    /**
     * Records one check of a group.
     *
     * @param alerting false for a group that is not expected to consume on this cluster. It has no alerts, and is never unhealthy
     */
    public void observe(int shard, GroupLag check, boolean alerting) {
        String groupId = check.groupId();
        idsByShard.computeIfAbsent(shard, _ -> new HashSet<>()).add(groupId);
        boolean isTracked = tracked.offer(check);
        GroupLag group = isTracked && alerting ? evaluate(check) : evaluateOnce(check, alerting);
        GroupSummary summary = GroupSummary.of(group);
        summaries.put(groupId, isTracked ? summary : summary.withoutPartitions());
        if (!isTracked) {
            untrackedWithMembers += summary.members() > 0 ? 1 : 0;
            return;
        }
        reportRebalances(group.view());
        history.observe(group);
        if (alerting) {
            alerts.observe(group, group.checkedMs());
        } else {
            alerts.remove(groupId);
        }
    }

    private GroupLag evaluate(GroupLag check) {
        HealthEvaluator evaluator = evaluators.computeIfAbsent(check.groupId(), _ -> new HealthEvaluator(rules));
        evaluator.inheritCommitInterval(inheritedIntervalsMs.getOrDefault(check.groupId(), 0L));
        return evaluator.evaluate(check);
    }

    /** Sets the {@link #longCommitIntervalsMs} of the cluster, without which a new coordinator would take those groups for stopped. */
    public void inheritCommitIntervals(Map<String, Long> intervalsMs) {
        inheritedIntervalsMs = intervalsMs;
    }

    /** Returns, by group ID, the commit intervals that are long enough to extend the time limits of alerts. */
    public Map<String, Long> longCommitIntervalsMs() {
        long limitMs = Math.min(rules.ownerlessMs(), rules.stalledMs());
        return evaluators.entrySet().stream()
                .filter(group -> 2 * group.getValue().commitIntervalMs() > limitMs)
                .limit(KEPT_GROUPS)
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, group -> group.getValue().commitIntervalMs()));
    }

    private GroupLag evaluateOnce(GroupLag check, boolean alerting) {
        return alerting
                ? HealthEvaluator.evaluateOnce(check, rules)
                : check.withHealth(
                        false, each -> each.lag().equals(Optional.of(0L)) ? Health.KEEPING_UP : Health.UNKNOWN);
    }

    /** Adds the health as of the latest round to a check that was made for a request. Any thread may call this. */
    public GroupLag withLatestHealth(GroupLag check, boolean alerting) {
        GroupSummary latest = summaries.get(check.groupId());
        return latest == null
                        || (latest.partitions().isEmpty() && !check.partitions().isEmpty())
                ? evaluateOnce(check, alerting)
                : latest.copyHealthTo(check);
    }

    /** Nothing is reported at the first check of a group: another coordinator may have reported it. */
    private void reportRebalances(GroupView view) {
        Long before = rebalanceCounts.put(view.groupId(), view.rebalanceCount());
        long unseen = before == null ? 0 : Math.max(0, view.rebalanceCount() - before);
        view.rebalances().stream()
                .skip(Math.max(0, view.rebalances().size() - unseen))
                .forEach(rebalance -> onRebalance.accept(view.groupId(), rebalance));
    }

    /** Forgets a group that was deleted. */
    public void remove(int shard, String groupId) {
        Set<String> ids = idsByShard.get(shard);
        if (ids != null && ids.remove(groupId)) {
            summaries.remove(groupId);
            tracked.remove(groupId);
            evicted(groupId);
        }
    }

    /** Forgets all other groups of a shard. */
    public void retain(int shard, Set<String> groupIds) {
        List<String> gone = idsByShard.getOrDefault(shard, Set.of()).stream()
                .filter(id -> !groupIds.contains(id))
                .toList();
        gone.forEach(alerts::handOver);
        gone.forEach(groupId -> remove(shard, groupId));
    }

    private void evicted(String groupId) {
        summaries.computeIfPresent(groupId, (id, summary) -> summary.withoutPartitions());
        rebalanceCounts.remove(groupId);
        evaluators.remove(groupId);
        history.remove(groupId);
        alerts.remove(groupId);
    }

    /** Returns how the alerts have changed in the round. */
    public GroupAlerts.Changes endRound() {
        return alerts.drainChanges();
    }

    /** Returns those of the cluster's alerts that are about groups of this broker, and that it cannot judge yet. */
    public List<GroupAlert> undecided(List<GroupAlert> firing) {
        return firing.stream().filter(alerts::isUndecided).toList();
    }

    /** The groups with members that were checked in this round and could not be tracked. */
    public int untrackedWithMembers() {
        return untrackedWithMembers;
    }

    /** By group ID; a live view that any thread may read. */
    public Map<String, GroupSummary> summaries() {
        return Collections.unmodifiableMap(summaries);
    }

    /** See {@link LagHistory#of}. */
    public LagSeries history(String groupId, int mostPartitions, Predicate<String> topics) {
        return history.of(groupId, mostPartitions, topics);
    }
}
