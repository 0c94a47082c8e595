package io.millrace.coordinator.group.monitor;

import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A group's lag in every partition, from one check. Immutable.
 *
 * @param view the coordinator's view of the group
 * @param checkedMs the wall-clock time of the check
 */
public record GroupLag(GroupView view, List<PartitionLag> partitions, long checkedMs) {
    public GroupLag {
        partitions = List.copyOf(partitions);
    }

    /**
     * Computes the lag from log offsets fetched after the view. A log is missing if its leader could not be queried.
     */
    public static GroupLag of(GroupView view, Map<PartitionView, LogView> logs, long nowMs) {
        List<PartitionLag> partitions = new ArrayList<>(view.partitions().size());
        for (PartitionView position : view.partitions()) {
            partitions.add(PartitionLag.of(position, Optional.ofNullable(logs.get(position)), nowMs));
        }
        return new GroupLag(view, partitions, nowMs);
    }

    /** Returns the lag restricted to the matching topics. */
    public GroupLag filterTopics(Predicate<String> topics) {
        List<PartitionLag> seen = partitions.stream()
                .filter(partition -> topics.test(partition.partition().topic()))
                .toList();
        return seen.size() == partitions.size() ? this : new GroupLag(view, seen, checkedMs);
    }

    public String groupId() {
        return view.groupId();
    }

    /** See {@link GroupSummary#hasLag()}. */
    public boolean hasLag() {
        return GroupSummary.hasLag(view.type());
    }

    /** Returns the total lag in records, over the partitions with a committed offset and known log offsets. */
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
