package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes a poison pill from an outage: the partition loses successive owners at the same offset while most of
 * the group makes progress. Owned by the monitor. Remembers one owner for each lagging partition.
 */
final class PoisonPillDetector {
    /** The number of consecutive owners lost at one offset that indicates a poison pill. */
    private static final int LOST_OWNER_THRESHOLD = 5;

    private final Map<TopicPartition, OwnerLosses> ownerLosses = new HashMap<>();

    /** A partition's last owner, and the number of owners that it has lost at this offset. */
    private record OwnerLosses(long offset, Optional<String> ownerId, int lost) {}

    GroupFinding evaluate(GroupLag look) {
        Set<String> members =
                look.view().members().stream().map(MemberView::memberId).collect(Collectors.toSet());
        List<PartitionLag> behind = look.partitions().stream()
                // While its leader is unavailable, a partition is assumed to be as it was.
                .filter(partition -> partition.start().isEmpty()
                        && partition.lag().map(lag -> lag > 0).orElse(ownerLosses.containsKey(partition.partition())))
                .toList();
        ownerLosses
                .keySet()
                .retainAll(behind.stream().map(PartitionLag::partition).collect(Collectors.toSet()));
        for (PartitionLag partition : behind) {
            // Idle groups have most of the partitions, and no owner to lose.
            if (partition.ownerId().isPresent() || ownerLosses.containsKey(partition.partition())) {
                ownerLosses.merge(
                        partition.partition(),
                        new OwnerLosses(partition.committed().orElse(0L), partition.ownerId(), 0),
                        (before, now) -> next(before, now, members));
            }
        }
        List<PartitionLag> stuck = behind.stream()
                .filter(partition -> ownerLosses
                                .getOrDefault(partition.partition(), new OwnerLosses(0, Optional.empty(), 0))
                                .lost()
                        >= LOST_OWNER_THRESHOLD)
                .toList();
        boolean outage =
                stuck.size() > 1 && 2 * stuck.size() >= look.partitions().size();
        return stuck.isEmpty() || outage
                ? new GroupFinding(
                        Kind.POISON, Level.GOOD, "No poison message detected for group " + look.groupId() + ".")
                : new GroupFinding(Kind.POISON, Level.BAD, message(look.groupId(), stuck.get(0)));
    }

    private static OwnerLosses next(OwnerLosses before, OwnerLosses now, Set<String> members) {
        if (before.offset() != now.offset()) {
            return now;
        }
        boolean isLost =
                before.ownerId().filter(owner -> !members.contains(owner)).isPresent();
        Optional<String> owner = isLost ? now.ownerId() : now.ownerId().or(before::ownerId);
        return new OwnerLosses(before.offset(), owner, before.lost() + (isLost ? 1 : 0));
    }

    private String message(String groupId, PartitionLag partition) {
        TopicPartition place = partition.partition();
        long offset = partition.committed().orElse(0L);
        return "At least " + LOST_OWNER_THRESHOLD + " consumers of group " + groupId + " have failed at offset "
                + offset + " of "
                + place + ". The record at this offset or a later one may be a poison message. Inspect it, and send it"
                + " to the DLQ with: millrace group dead-letter " + groupId + " " + place.topic() + ":"
                + place.partition() + " " + offset;
    }
}
