package io.millrace.coordinator.group.share;

import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.event.ShareMemberSpec;
import java.util.Optional;

/**
 * A member of a share group. Immutable.
 *
 * @param epoch the epoch of the last assignment sent to it
 * @param previousEpoch the previous epoch, which it may still send if a response was lost
 * @param assigned its current assignment
 * @param target its target assignment
 */
public record ShareMember(
        String memberId,
        ShareMemberSpec spec,
        int epoch,
        int previousEpoch,
        PartitionSet assigned,
        PartitionSet target) {
    /** Creates a placeholder for a member that has been only partly replayed from a compacted log. */
    public static ShareMember placeholder(String memberId) {
        return new ShareMember(memberId, ShareMemberSpec.UNKNOWN, 0, 0, PartitionSet.EMPTY, PartitionSet.EMPTY);
    }

    ShareMember with(ShareMemberSpec changed) {
        return new ShareMember(memberId, changed, epoch, previousEpoch, assigned, target);
    }

    ShareMember withTarget(PartitionSet changed) {
        return new ShareMember(memberId, spec, epoch, previousEpoch, assigned, changed);
    }

    ShareMember withAssignment(int newEpoch, int before, PartitionSet partitions) {
        return new ShareMember(memberId, spec, newEpoch, before, partitions, target);
    }

    long heapBytes() {
        return specBytes() + GroupSizes.of(assigned) + GroupSizes.of(target);
    }

    /** The size without partitions. */
    private long specBytes() {
        return GroupSizes.ofMember(memberId, Optional.empty(), spec.client())
                + HeapSizes.of(spec.rackId())
                + HeapSizes.of(spec.topicNames());
    }
}
