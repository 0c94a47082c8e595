package io.millrace.coordinator.group.event;

import io.millrace.coordinator.group.assignor.PartitionSet;

/**
 * The current assignment and epoch of a consumer group member. Immutable.
 *
 * @param memberEpoch the epoch expected in its next heartbeat; {@link #AWAY} for a static member that left temporarily
 * @param previousEpoch the previous epoch, which it may still send if a response was lost
 * @param assigned the partitions that it may consume
 * @param pendingRevocation the partitions that it must revoke and may still be consuming
 * @param since the assignment epochs of the partitions in both sets
 */
public record CurrentAssignment(
        int memberEpoch,
        int previousEpoch,
        ReconciliationState phase,
        PartitionSet assigned,
        PartitionSet pendingRevocation,
        AssignmentEpochs since) {
    /** The epoch of a static member that has left temporarily. */
    public static final int AWAY = -2;

    /** The state of a new member without partitions. */
    public static final CurrentAssignment NEW = new CurrentAssignment(
            0, 0, ReconciliationState.STABLE, PartitionSet.EMPTY, PartitionSet.EMPTY, AssignmentEpochs.NONE);

    /** Returns the assigned partitions and those pending revocation, which no other member may consume. */
    public PartitionSet held() {
        return pendingRevocation.isEmpty() ? assigned : assigned.plus(pendingRevocation);
    }

    /** Returns the next state, with the current epoch as the previous epoch. */
    public CurrentAssignment to(
            int epoch, ReconciliationState next, PartitionSet nextAssigned, PartitionSet nextPending) {
        int previous = epoch == memberEpoch ? previousEpoch : memberEpoch;
        // A partition that was revoked and is assigned again starts a new ownership.
        AssignmentEpochs kept = pendingRevocation.isEmpty() ? since : since.next(epoch, assigned.plus(nextPending));
        AssignmentEpochs nextSince = kept.next(epoch, nextAssigned.plus(nextPending));
        return new CurrentAssignment(epoch, previous, next, nextAssigned, nextPending, nextSince);
    }

    public boolean isAway() {
        return memberEpoch == AWAY;
    }
}
