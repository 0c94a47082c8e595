package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A group's lag in every partition, from one check. Immutable.
 *
 * @param view the coordinator's view of the group
 * @param checkedMs the wall-clock time of the check
 * @param rebalanceBlocked whether a member has blocked a rebalance for long enough to stall the group
 */
public record GroupLag(GroupView view, List<PartitionLag> partitions, long checkedMs, boolean rebalanceBlocked) {
    public GroupLag {
        partitions = List.copyOf(partitions);
    }

    /** Creates a check whose health is not evaluated yet. */
    public GroupLag(GroupView view, List<PartitionLag> partitions, long checkedMs) {
        this(view, partitions, checkedMs, false);
    }

    /** Computes the lag of committed offsets. A log is missing if its leader could not be queried. */
    public static GroupLag of(GroupView view, Map<PartitionView, LogView> logs, long nowMs) {
        return of(view, Map.of(), partition -> Optional.ofNullable(logs.get(partition)), nowMs);
    }

    /**
     * Computes the lag from log offsets fetched after the view.
     *
     * @param starts what is known about the partitions without a committed offset
     */
    public static GroupLag of(
            GroupView view,
            Map<TopicPartition, StartOffset> starts,
            Function<PartitionView, Optional<LogView>> logs,
            long nowMs) {
        List<PartitionLag> partitions = new ArrayList<>(view.partitions().size());
        for (PartitionView partition : view.partitions()) {
            StartOffset start = starts.getOrDefault(partition.partition(), StartOffset.Missing.NOT_OBSERVED);
            partitions.add(PartitionLag.of(partition, start, logs.apply(partition), nowMs));
        }
        return new GroupLag(view, partitions, nowMs);
    }

    GroupLag withHealth(boolean blocked, Function<PartitionLag, Health> health) {
        return new GroupLag(
                view,
                partitions.stream()
                        .map(each -> each.withHealth(health.apply(each), checkedMs))
                        .toList(),
                checkedMs,
                blocked);
    }

    /** Returns the health of the worst partition. */
    public Health health() {
        boolean allHidden = partitions.isEmpty() && !view.partitions().isEmpty();
        return partitions.stream()
                .map(PartitionLag::health)
                .reduce(Health.ofMembership(rebalanceBlocked, allHidden), Health::worse);
    }

    /** Returns whether any part of the group has a status. */
    boolean has(HealthStatus status) {
        return (rebalanceBlocked && status == HealthStatus.STALLED)
                || partitions.stream().anyMatch(partition -> partition.has(status));
    }

    /** Returns the lag restricted to the matching topics. */
    public GroupLag filterTopics(Predicate<String> topics) {
        List<PartitionLag> seen = partitions.stream()
                .filter(partition -> topics.test(partition.partition().topic()))
                .toList();
        return seen.size() == partitions.size() ? this : new GroupLag(view, seen, checkedMs, rebalanceBlocked);
    }

    public String groupId() {
        return view.groupId();
    }

    /** Returns whether the group has members, or self-assigning consumers that were seen to make progress. */
    boolean isConsuming() {
        return !view.members().isEmpty() || has(HealthStatus.FALLING_BEHIND) || has(HealthStatus.CATCHING_UP);
    }

    /** Returns whether {@link #lag()} covers every partition. */
    public boolean isLagKnown() {
        return partitions.stream().allMatch(PartitionLag::isLagKnown);
    }

    /** Returns the total lag in records, over the partitions whose lag is known. */
    public long lag() {
        return partitions.stream()
                .mapToLong(partition -> partition.lag().orElse(0L))
                .sum();
    }

    /** Returns the age of the oldest unconsumed record. */
    public long lagMs() {
        return partitions.stream()
                .mapToLong(partition -> partition.lagMs().orElse(0L))
                .max()
                .orElse(0);
    }

    /** Returns the time since the group's last commit, or empty if it has never committed. */
    public Optional<Long> sinceCommitMs() {
        return partitions.stream()
                .flatMap(partition -> partition.sinceCommitMs().stream())
                .min(Long::compare);
    }

    /** Returns the time since the last heartbeat, join or commit of any member, or empty without members. */
    public Optional<Long> sinceLastSeenMs() {
        return view.members().stream()
                .map(MemberView::lastSeenMs)
                .flatMap(Optional::stream)
                .max(Long::compare)
                .map(heardMs -> Math.max(0, checkedMs - heardMs));
    }
}
