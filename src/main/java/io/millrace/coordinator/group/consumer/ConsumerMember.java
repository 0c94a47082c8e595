package io.millrace.coordinator.group.consumer;

import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.CurrentAssignment;

/**
 * A member of a consumer group. Immutable.
 *
 * @param target its target assignment
 */
public record ConsumerMember(
        String memberId, ConsumerMemberSpec spec, CurrentAssignment assignment, PartitionSet target) {
    ConsumerMember with(ConsumerMemberSpec newSpec) {
        return new ConsumerMember(memberId, newSpec, assignment, target);
    }

    ConsumerMember with(CurrentAssignment newProgress) {
        return new ConsumerMember(memberId, spec, newProgress, target);
    }

    ConsumerMember with(PartitionSet newTarget) {
        return new ConsumerMember(memberId, spec, assignment, newTarget);
    }

    /** Each owned partition also has an assignment epoch and an entry in the group's owner index. */
    long heapBytes() {
        return specBytes()
                + GroupSizes.of(target)
                + 3 * (GroupSizes.of(assignment.assigned()) + GroupSizes.of(assignment.pendingRevocation()));
    }

    /** The size without partitions. */
    public long specBytes() {
        return GroupSizes.ofMember(memberId, spec.instanceId(), spec.client())
                + HeapSizes.of(spec.rackId())
                + HeapSizes.of(spec.topicNames())
                + HeapSizes.of(spec.topicRegex())
                + spec.classic()
                        .map(classic -> GroupSizes.ofProtocols(classic.protocols()))
                        .orElse(0L);
    }
}
