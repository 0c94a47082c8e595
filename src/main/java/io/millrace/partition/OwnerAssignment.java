package io.millrace.partition;

import io.millrace.partition.waiting.PartitionSchedule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A partition's current owner, and the owner it is about to move to. Owned by the partition's context and transferred
 * with the partition.
 */
final class OwnerAssignment {
    /** Null while the partition is between two owners. */
    private @Nullable PartitionOwner owner;

    private PartitionSchedule.@Nullable Entry<PartitionWriter> scheduleEntry;
    private @Nullable PartitionOwner movingTo;

    boolean isOwnedBy(PartitionOwner candidate) {
        return owner == candidate;
    }

    void attach(PartitionOwner newOwner, PartitionSchedule.Entry<PartitionWriter> entry) {
        owner = newOwner;
        scheduleEntry = entry;
    }

    /** Returns the partition's entry in the schedule of its current owner. */
    PartitionSchedule.Entry<PartitionWriter> scheduleEntry() {
        return Objects.requireNonNull(scheduleEntry, "no owner");
    }

    PartitionOwner owner() {
        return Objects.requireNonNull(owner, "no owner");
    }

    void moveTo(PartitionOwner target) {
        movingTo = target == owner ? null : target;
    }

    boolean isMoving() {
        return movingTo != null;
    }

    /** Detaches from the current owner and returns the next one, to which the caller hands the partition. */
    PartitionOwner detach() {
        PartitionOwner target = Objects.requireNonNull(movingTo, "not moving");
        movingTo = null;
        owner = null;
        scheduleEntry = null;
        return target;
    }
}
