package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.event.CurrentTaskAssignment;
import io.millrace.coordinator.group.event.ReconciliationState;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Computes one member's next step toward its target assignment: revoke first, then acquire free tasks. The states are
 * those of the consumer protocol. A task that changes its role on the same member keeps its state there and is not
 * fully revoked:
 *
 * <ul>
 * <li>Active to standby takes effect immediately, while the active task is being revoked.
 * <li>Standby to active takes effect once no other member has the task. Until then it remains a standby.
 * </ul>
 *
 * <p>Immutable.
 *
 * @param targetEpoch the epoch of the target assignment
 * @param holders the current owners of the tasks
 * @param owned the tasks that the member reports running, or empty if not reported
 */
record TaskReconciliation(StreamsMember member, int targetEpoch, TaskHolders holders, Optional<Tasks> owned) {

    CurrentTaskAssignment next() {
        CurrentTaskAssignment progress = member.assignment();
        return switch (progress.phase()) {
            case STABLE -> progress.memberEpoch() == targetEpoch ? progress : step(progress.memberEpoch());
            case UNREVOKED_PARTITIONS -> mayRunAnyOf(progress.pendingRevocation()) ? progress : step(targetEpoch);
            case UNRELEASED_PARTITIONS -> step(progress.memberEpoch());
        };
    }

    private CurrentTaskAssignment step(int epochUntilRevoked) {
        Tasks assigned = member.assignment().assigned();
        Tasks target = member.target();
        Tasks kept = assigned.and(target);
        Tasks leaving = assigned.minus(target);
        Tasks toRevoke =
                new Tasks(leaving.active(), without(leaving.standby(), target), without(leaving.warmup(), target));
        Tasks rolesKept = rolesKept(assigned, target, kept);
        if (!toRevoke.isEmpty() && mayRunAnyOf(toRevoke)) {
            return member.assignment()
                    .to(epochUntilRevoked, ReconciliationState.UNREVOKED_PARTITIONS, rolesKept, toRevoke);
        }
        SortedSet<TaskId> active = new TreeSet<>(kept.active());
        SortedSet<TaskId> standby = new TreeSet<>(rolesKept.standby());
        SortedSet<TaskId> warmup = new TreeSet<>(rolesKept.warmup());
        boolean complete = true;
        for (TaskId task : target.active()) {
            if (!active.contains(task)) {
                if (holders.isFreeForActive(member, task)) {
                    active.add(task);
                    standby.remove(task);
                    warmup.remove(task);
                } else {
                    complete = false;
                }
            }
        }
        complete &= acquireFree(target.standby(), standby);
        complete &= acquireFree(target.warmup(), warmup);
        return member.assignment()
                .to(
                        targetEpoch,
                        complete ? ReconciliationState.STABLE : ReconciliationState.UNRELEASED_PARTITIONS,
                        new Tasks(active, standby, warmup),
                        Tasks.NONE);
    }

    /** Acquires the standby or warm-up tasks that are free, and returns whether all of them were. */
    private boolean acquireFree(SortedSet<TaskId> wanted, SortedSet<TaskId> having) {
        boolean complete = true;
        for (TaskId task : wanted) {
            if (!having.contains(task)) {
                if (holders.isFreeForStandby(member, task)) {
                    having.add(task);
                } else {
                    complete = false;
                }
            }
        }
        return complete;
    }

    /**
     * Returns the retained tasks, plus the standby or warm-up replicas of tasks that change their role on this member.
     */
    private Tasks rolesKept(Tasks assigned, Tasks target, Tasks kept) {
        SortedSet<TaskId> standby = new TreeSet<>(kept.standby());
        SortedSet<TaskId> warmup = new TreeSet<>(kept.warmup());
        for (TaskId task : target.standby()) {
            if (assigned.has(task)) {
                standby.add(task);
            }
        }
        for (TaskId task : target.warmup()) {
            if (assigned.has(task)) {
                warmup.add(task);
            }
        }
        for (TaskId task : target.active()) {
            if (assigned.standby().contains(task)) {
                standby.add(task);
            } else if (assigned.warmup().contains(task)) {
                warmup.add(task);
            }
        }
        return new Tasks(kept.active(), standby, warmup);
    }

    /** Returns the standby or warm-up tasks that are not in the target in any role. */
    private static SortedSet<TaskId> without(SortedSet<TaskId> copies, Tasks target) {
        SortedSet<TaskId> gone = new TreeSet<>(copies);
        gone.removeIf(target::has);
        return gone;
    }

    private boolean mayRunAnyOf(Tasks tasks) {
        return owned.map(said -> said.hasAnyOf(tasks)).orElse(true);
    }
}
