package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Determines the health of each partition of one group from successive checks. The HTTP API, the metrics and the alerts all report
 * its result. Owned by the monitor.
 *
 * <p>A consumer with a backlog processes one partition's fetched records before those of the next. Trends are therefore measured
 * across a member's partitions, and a partition that waits for such a member is not stalled.
 */
final class HealthEvaluator {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long MAX_WINDOW_MS = 600_000;
    private static final long MAX_COMMIT_INTERVAL_MS = 900_000;

    /** All members wait for the slowest one to rejoin, up to its own timeout. A healthy member needs less than this. */
    private static final long BLOCKED_REBALANCE_MS = 60_000;

    /** A partition may wait this many times longer while its member works on the backlog of another. */
    private static final int BUSY_MEMBER_FACTOR = 10;

    /** Data loss is no longer imminent above this multiple of the warning time. */
    private static final double LOSS_CLEAR_FACTOR = 1.5;

    /** The commit from before the first check, and the two around the first interval that is observed as a whole. */
    private static final int COMMITS_TO_MEASURE = 3;

    private final AlertRules rules;
    private final long windowMs;
    private final Map<TopicPartition, PartitionProgress> partitions = new HashMap<>();

    /** By assignment rather than member ID, which changes whenever a slow consumer is evicted and rejoins. */
    private Map<List<TopicPartition>, Backlog> backlogs = Map.of();

    private long checkedMs;
    private long lastCommitMs = NEVER;
    private long commitIntervalMs;
    private long inheritedIntervalMs;
    private int commitsSeen;
    private long blockedSinceMs = NEVER;

    /** A member's trend, and when it last advanced in a partition with a backlog. */
    private record Backlog(LagTrend trend, long advancedMs) {}

    HealthEvaluator(AlertRules rules) {
        this.rules = rules;
        this.windowMs = Math.min(MAX_WINDOW_MS, rules.stalledMs() / 3 * 2);
    }

    /** Returns the health that a single check can establish, for a group that is not tracked. */
    static GroupLag evaluateOnce(GroupLag group, AlertRules rules) {
        return group.withHealth(false, partition -> {
            long waitingMs = Math.min(
                    partition.lagMs().orElse(0L), partition.sinceCommitMs().orElse(NEVER));
            Health health = partition.isLagKnown() && partition.dueLag() == 0
                    ? Health.KEEPING_UP
                    : group.view().members().isEmpty() && waitingMs > rules.stalledMs()
                            ? Health.of(HealthStatus.STOPPED, waitingMs)
                            : Health.UNKNOWN;
            return partition.lost() > 0
                    ? health.losingRecordsIn(0)
                    : new RecentFailures().observe(partition).limit(health);
        });
    }

    /** Sets the commit interval that an earlier coordinator has measured. It applies until this one has measured its own. */
    void inheritCommitInterval(long intervalMs) {
        inheritedIntervalMs = intervalMs;
    }

    long commitIntervalMs() {
        return commitsSeen < COMMITS_TO_MEASURE ? Math.max(commitIntervalMs, inheritedIntervalMs) : commitIntervalMs;
    }

    /** Records one check, and returns it with the health of its partitions. */
    GroupLag evaluate(GroupLag group) {
        if (group.checkedMs() < checkedMs) {
            backlogs = Map.of(); // The clock went backward. Trends need increasing timestamps.
        }
        checkedMs = group.checkedMs();
        measureCommitInterval(group);
        boolean blocked = group.view().members().stream().anyMatch(MemberView::blocksRebalance);
        blockedSinceMs = blocked ? Math.min(blockedSinceMs, checkedMs) : NEVER;
        partitions
                .keySet()
                .retainAll(
                        group.partitions().stream().map(PartitionLag::partition).collect(Collectors.toSet()));
        Map<String, Long> sinceCommitMs = new HashMap<>();
        for (PartitionLag partition : group.partitions()) {
            progress(partition)
                    .observe(partition, maybeSkipped(group.view(), partition), rules.ownerlessMs(), checkedMs);
            sinceCommitMs.merge(
                    partition.partition().topic(), partition.sinceCommitMs().orElse(NEVER), Math::min);
        }
        Map<List<TopicPartition>, Backlog> previous = backlogs;
        backlogs = new HashMap<>();
        group.partitions().stream()
                .collect(Collectors.groupingBy(PartitionLag::ownerId))
                .values()
                .forEach(assigned -> evaluateMember(group.view(), assigned, previous, sinceCommitMs));
        return group.withHealth(
                isRebalanceBlocked(),
                partition ->
                        progress(partition).failures().limit(progress(partition).health()));
    }

    /**
     * Returns whether a member may have started at the end of a partition that has no committed offset. A new coordinator has not seen
     * where it started. The lag is real if there is no member, or if all of it was produced after the group's last commit.
     */
    private boolean maybeSkipped(GroupView group, PartitionLag partition) {
        return partition.isLagAssumed()
                && !group.members().isEmpty()
                && partition
                        .log()
                        .flatMap(LogView::firstUnconsumed)
                        .filter(first -> first.timestampMs() > lastCommitMs && first.timestampMs() <= checkedMs)
                        .isEmpty();
    }

    /** Flink, for example, commits only at checkpoints. Time in which a group's members had nothing to commit does not count. */
    private void measureCommitInterval(GroupLag group) {
        long commitMs =
                group.sinceCommitMs().map(sinceMs -> checkedMs - sinceMs).orElse(NEVER);
        if (commitMs != NEVER && commitMs != lastCommitMs) {
            commitsSeen = Math.min(COMMITS_TO_MEASURE, commitsSeen + 1);
            long waitedMs = partitions.values().stream()
                    .mapToLong(each -> each.waitingMs(checkedMs))
                    .max()
                    .orElse(0);
            long gapMs = lastCommitMs == NEVER ? waitedMs : Math.max(0, commitMs - lastCommitMs);
            commitIntervalMs =
                    Math.min(MAX_COMMIT_INTERVAL_MS, group.view().isSelfAssigned() ? gapMs : Math.min(gapMs, waitedMs));
        }
        lastCommitMs = commitMs;
    }

    /** Evaluates the partitions of one member, or all that have none. */
    private void evaluateMember(
            GroupView group,
            List<PartitionLag> assigned,
            Map<List<TopicPartition>, Backlog> previous,
            Map<String, Long> sinceCommitMsByTopic) {
        List<TopicPartition> key =
                assigned.stream().map(PartitionLag::partition).toList();
        Backlog before = previous.get(key);
        long advancedMs = before == null ? Long.MIN_VALUE : before.advancedMs();
        long lag = 0;
        long advance = 0;
        boolean behind = false;
        for (PartitionLag partition : assigned) {
            PartitionProgress progress = progress(partition);
            advancedMs = Math.max(advancedMs, progress.backlogAdvancedMs());
            lag += partition.dueLag();
            advance += progress.advance();
            behind |= progress.isBehind() && !isOverdue(progress);
        }
        boolean busy = lag > 0 && advancedMs > checkedMs - allowingForCommits(windowMs / 2);
        Health trend = Health.UNKNOWN;
        if ((behind || busy) && assigned.stream().allMatch(PartitionLag::isLagKnown)) {
            Backlog backlog = new Backlog(before == null ? new LagTrend(windowMs) : before.trend(), advancedMs);
            backlogs.put(key, backlog);
            trend = backlog.trend().observe(lag, advance, commitAgeMs(assigned), checkedMs);
        }
        for (PartitionLag partition : assigned) {
            long sinceCommitMs =
                    sinceCommitMsByTopic.getOrDefault(partition.partition().topic(), NEVER);
            Health health = withoutProgress(group, partition, busy, sinceCommitMs)
                    .orElse(withProgress(group, partition, busy, trend));
            progress(partition).setHealth(withRetention(partition, health));
        }
    }

    /** Returns the age of the latest commit that made progress. A share group has no commits, and its lag is current. */
    private long commitAgeMs(List<PartitionLag> assigned) {
        return assigned.stream()
                .filter(partition -> progress(partition).advance() > 0)
                .flatMap(partition -> partition.sinceCommitMs().stream())
                .min(Long::compare)
                .orElse(0L);
    }

    /** Returns the health of a partition that is stalled or stopped. */
    private Optional<Health> withoutProgress(
            GroupView group, PartitionLag partition, boolean busy, long sinceCommitMs) {
        PartitionProgress progress = progress(partition);
        long waitingMs = progress.waitingMs(checkedMs);
        if (isRebalanceBlocked()) {
            return Optional.of(Health.of(HealthStatus.STALLED, checkedMs - blockedSinceMs));
        }
        if (!partition.isLagKnown()) {
            return Optional.empty();
        }
        if (isStopped(group, partition, sinceCommitMs)) {
            return Optional.of(Health.of(HealthStatus.STOPPED, waitingMs));
        }
        boolean wasStalled = progress.health().progress() == HealthStatus.STALLED;
        boolean hasConsumer =
                partition.ownerId().isPresent() || (group.members().isEmpty() && sinceCommitMs < waitingMs / 2);
        boolean stalled = wasStalled
                ? waitingMs >= rules.stalledMs()
                : hasConsumer && waitingMs / (busy ? BUSY_MEMBER_FACTOR : 1) >= allowingForCommits(rules.stalledMs());
        return stalled && progress.isWaiting()
                ? Optional.of(Health.of(HealthStatus.STALLED, waitingMs))
                : Optional.empty();
    }

    /**
     * Commits are the only sign of a consumer that assigns its own partitions. It gets half as long again, so that the default
     * tolerates the common checkpoint interval of one minute before that interval has been measured.
     */
    private boolean isStopped(GroupView group, PartitionLag partition, long sinceCommitMs) {
        PartitionProgress progress = progress(partition);
        if (partition.ownerId().isPresent() || progress.unassignedMs(checkedMs) < rules.ownerlessMs()) {
            return false;
        }
        long limitMs =
                group.isSelfAssigned() ? allowingForCommits((long) (1.5 * rules.ownerlessMs())) : rules.ownerlessMs();
        return !group.members().isEmpty()
                || (progress.isWaiting() && Math.min(progress.waitingMs(checkedMs), sinceCommitMs) >= limitMs);
    }

    private Health withProgress(GroupView group, PartitionLag partition, boolean busy, Health trend) {
        PartitionProgress progress = progress(partition);
        if (!partition.isLagKnown()) {
            return Health.UNKNOWN;
        }
        if (partition.dueLag() == 0 || (progress.advance() > 0 && !progress.hasBacklog())) {
            return Health.KEEPING_UP;
        }
        if ((isConsumingBacklog(progress) || busy) && trend.status() != HealthStatus.UNKNOWN) {
            return trend;
        }
        if (progress.health().progress() == HealthStatus.FALLING_BEHIND) {
            return Health.FALLING_BEHIND; // A rebalance or a pause has interrupted the trend.
        }
        // Without a trend, only the age of the records can show that the consumer is close to the end.
        boolean recent = partition.lagMs().orElse(NEVER) < allowingForCommits(windowMs);
        boolean keptUp = progress.health().status() == HealthStatus.KEEPING_UP;
        // A consumer that assigns its own partitions shows itself only by its commits.
        boolean attended = !group.members().isEmpty() || (group.isSelfAssigned() && (keptUp || progress.advance() > 0));
        return attended && (recent || (keptUp && !busy)) && !progress.isAssumed() && !isOverdue(progress)
                ? Health.KEEPING_UP
                : Health.UNKNOWN;
    }

    private boolean isConsumingBacklog(PartitionProgress progress) {
        return progress.hasBacklog() && !isOverdue(progress);
    }

    /** Returns whether a partition should have advanced by now, although it may be too early to call it stalled. */
    private boolean isOverdue(PartitionProgress progress) {
        return progress.waitingMs(checkedMs) >= allowingForCommits(windowMs / 2);
    }

    /** A short retention is no risk to a consumer that keeps up, or that catches up in time. */
    private Health withRetention(PartitionLag partition, Health health) {
        PartitionProgress progress = progress(partition);
        Optional<Long> untilLossMs = progress.forecast().msUntilLoss(partition, checkedMs);
        if (partition.lost() > 0) {
            return health.losingRecordsIn(0);
        }
        double warningMs = rules.lossWarningMs() * (progress.health().lossInMs().isPresent() ? LOSS_CLEAR_FACTOR : 1);
        return untilLossMs
                .filter(leftMs -> leftMs < warningMs && !progress.isAssumed())
                .filter(leftMs -> health.status().isUnhealthy()
                        || health.catchUpMs().orElse(0L) > Math.max(leftMs, windowMs)
                        || progress.waitingMs(checkedMs) > Math.max(leftMs, allowingForCommits(windowMs / 2)))
                .map(health::losingRecordsIn)
                .orElse(health);
    }

    /** Extends a time limit to two of the group's commit intervals. */
    private long allowingForCommits(long limitMs) {
        return Math.max(limitMs, 2 * commitIntervalMs());
    }

    private boolean isRebalanceBlocked() {
        return checkedMs - blockedSinceMs >= BLOCKED_REBALANCE_MS;
    }

    private PartitionProgress progress(PartitionLag partition) {
        return partitions.computeIfAbsent(partition.partition(), _ -> new PartitionProgress());
    }
}
