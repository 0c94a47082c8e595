package io.millrace.coordinator.group.event;

import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The current tasks and epoch of a streams group member. Immutable.
 *
 * @param memberEpoch the epoch expected in its next heartbeat; {@link CurrentAssignment#AWAY} for a static member that
 *     left temporarily
 * @param previousEpoch the previous epoch, which it may still send if a response was lost
 * @param assigned the tasks that it must run
 * @param pendingRevocation the tasks that it must revoke and may still be running
 * @param since the assignment epochs of its active tasks, including those pending revocation
 */
public record CurrentTaskAssignment(
        int memberEpoch,
        int previousEpoch,
        ReconciliationState phase,
        Tasks assigned,
        Tasks pendingRevocation,
        SortedMap<TaskId, Integer> since) {
    /** The state of a new member without tasks. */
    public static final CurrentTaskAssignment NEW =
            new CurrentTaskAssignment(0, 0, ReconciliationState.STABLE, Tasks.NONE, Tasks.NONE, new TreeMap<>());

    /** Returns the next state, with the current epoch as the previous epoch. */
    public CurrentTaskAssignment to(int epoch, ReconciliationState next, Tasks nextAssigned, Tasks nextPending) {
        int previous = epoch == memberEpoch ? previousEpoch : memberEpoch;
        SortedMap<TaskId, Integer> nextSince = new TreeMap<>();
        keep(nextAssigned.active(), epoch, nextSince);
        keep(nextPending.active(), epoch, nextSince);
        return new CurrentTaskAssignment(epoch, previous, next, nextAssigned, nextPending, nextSince);
    }

    private void keep(SortedSet<TaskId> tasks, int epoch, Map<TaskId, Integer> nextSince) {
        tasks.forEach(task -> nextSince.put(task, since.getOrDefault(task, epoch)));
    }

    /** Returns the state of a static member that has left temporarily or has returned under a new ID. */
    public CurrentTaskAssignment resting(int epoch) {
        return new CurrentTaskAssignment(
                epoch, epoch == 0 ? 0 : previousEpoch, ReconciliationState.STABLE, assigned, Tasks.NONE, since);
    }

    public boolean isAway() {
        return memberEpoch == CurrentAssignment.AWAY;
    }
}
