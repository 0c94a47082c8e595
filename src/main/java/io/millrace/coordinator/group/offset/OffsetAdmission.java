package io.millrace.coordinator.group.offset;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.CoordinatorHeap.Growth;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import java.util.Optional;

/**
 * Decides which offsets of one commit fit in the heap. Partitions that already have a committed offset are admitted
 * separately from new ones, so that a group at the limit can keep committing them. Confined to one decision.
 */
final class OffsetAdmission {

    private final OffsetCommit commit;
    private final CommittedOffsets offsets;
    private final Optional<OperationError> existingOffsetError;
    private final Optional<OperationError> newOffsetError;

    OffsetAdmission(OffsetCommit commit, Optional<? extends Group> group, CommittedOffsets offsets, HeapShare heap) {
        this.commit = commit;
        this.offsets = offsets;
        long existingBytes = 0;
        long newBytes = 0;
        for (OffsetCommit.PartitionOffset position : commit.offsets()) {
            if (offsets.contains(commit.groupId(), position.partition())) {
                existingBytes += growth(position);
            } else {
                newBytes += growth(position);
            }
        }
        String groupId = commit.groupId();
        this.existingOffsetError = heap.admits(Growth.RESIZE, existingBytes)
                ? Optional.empty()
                : Optional.of(heap.reject(
                        Reason.POLICY_VIOLATION, "store larger or transactional offsets for group " + groupId));
        boolean admitted = newBytes == 0
                || (group.isPresent()
                        ? heap.admits(heap.additionTo(group.get().heapBytes() + offsets.heapBytes(groupId)), newBytes)
                        : heap.admits(Growth.NEW, GroupSizes.ofGroup(groupId) + newBytes));
        this.newOffsetError = admitted
                ? Optional.empty()
                : Optional.of(heap.reject(
                        Reason.POLICY_VIOLATION,
                        (group.isPresent() ? "commit offsets for additional partitions in group " : "create group ")
                                + groupId));
    }

    Optional<OperationError> admit(OffsetCommit.PartitionOffset position) {
        if (existingOffsetError.isEmpty() && newOffsetError.isEmpty()) {
            return Optional.empty();
        }
        if (!offsets.contains(commit.groupId(), position.partition())) {
            return newOffsetError;
        }
        return growth(position) > 0 ? existingOffsetError : Optional.empty();
    }

    private long growth(OffsetCommit.PartitionOffset position) {
        return commit.transaction().isPresent()
                ? PendingOffsets.heapBytes(
                        new PendingOffsets.GroupPartition(commit.groupId(), position.partition()), position.metadata())
                : offsets.growth(
                        commit.groupId(),
                        position.partition(),
                        OffsetTable.extraBytes(
                                position.metadata(), commit.retentionMs().isPresent()));
    }
}
