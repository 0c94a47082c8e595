package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.event.CurrentTaskAssignment;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.streams.task.Tasks;

/**
 * A member of a streams group. Immutable.
 *
 * @param target its target assignment
 */
public record StreamsMember(String memberId, StreamsMemberSpec spec, CurrentTaskAssignment assignment, Tasks target) {
    /** The sorted maps of its tags and epochs, and its share of the group's soft state. */
    private static final int EXTRA_BYTES = 350;

    /** Creates a placeholder for a member that has been only partly replayed from a compacted log. */
    static StreamsMember placeholder(String memberId) {
        return new StreamsMember(memberId, StreamsMemberSpec.UNKNOWN, CurrentTaskAssignment.NEW, Tasks.NONE);
    }

    StreamsMember with(StreamsMemberSpec newSpec) {
        return new StreamsMember(memberId, newSpec, assignment, target);
    }

    StreamsMember with(CurrentTaskAssignment newProgress) {
        return new StreamsMember(memberId, spec, newProgress, target);
    }

    StreamsMember with(Tasks newTarget) {
        return new StreamsMember(memberId, spec, assignment, newTarget);
    }

    /** Returns all tasks that it may be running, including those pending revocation. */
    public Tasks running() {
        return assignment.pendingRevocation().isEmpty()
                ? assignment.assigned()
                : assignment.assigned().plus(assignment.pendingRevocation());
    }

    /** Tasks that it runs also have an assignment epoch. */
    long heapBytes() {
        return EXTRA_BYTES
                + specBytes()
                + GroupSizes.of(target)
                + 2 * (GroupSizes.of(assignment.assigned()) + GroupSizes.of(assignment.pendingRevocation()));
    }

    /** The size without tasks. */
    public long specBytes() {
        return GroupSizes.ofMember(memberId, spec.instanceId(), spec.client())
                + HeapSizes.of(spec.rackId())
                + HeapSizes.of(spec.processId())
                + HeapSizes.of(spec.endpoint().map(StreamsMemberSpec.Endpoint::host))
                + GroupSizes.of(spec.tags());
    }
}
