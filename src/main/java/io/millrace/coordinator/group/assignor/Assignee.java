package io.millrace.coordinator.group.assignor;

import io.millrace.common.TopicId;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * A group member as input to an assignor. Immutable.
 *
 * @param instanceId keeps the order of static members stable across restarts
 * @param rackId the member's rack, or empty if not reported
 * @param topics the existing topics that it subscribes to
 * @param current its previous target assignment, to be preserved as far as possible
 */
public record Assignee(
        String memberId,
        Optional<String> instanceId,
        Optional<String> rackId,
        Set<TopicId> topics,
        PartitionSet current) {
    /** Static members by instance ID, then dynamic members, so that the most stable members come first, as in Kafka. */
    static final Comparator<Assignee> ORDER = Comparator.comparing(
                    (Assignee member) -> member.instanceId().isEmpty())
            .thenComparing(member -> member.instanceId().orElse(member.memberId()));

    public Assignee {
        topics = Set.copyOf(topics);
    }
}
