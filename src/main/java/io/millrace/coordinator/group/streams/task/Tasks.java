package io.millrace.coordinator.group.streams.task;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Active, standby and warm-up tasks. Each set is sorted, so that equal values serialize to equal records. Immutable.
 *
 * @param active the tasks being processed; a task is active on only one member
 * @param standby state replicas that are kept for failover
 * @param warmup state replicas that are being built for a task that is about to move
 */
public record Tasks(SortedSet<TaskId> active, SortedSet<TaskId> standby, SortedSet<TaskId> warmup) {
    public static final Tasks NONE = new Tasks(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public Tasks {
        active = Collections.unmodifiableSortedSet(active);
        standby = Collections.unmodifiableSortedSet(standby);
        warmup = Collections.unmodifiableSortedSet(warmup);
    }

    public static Tasks of(Collection<TaskId> active, Collection<TaskId> standby, Collection<TaskId> warmup) {
        return new Tasks(new TreeSet<>(active), new TreeSet<>(standby), new TreeSet<>(warmup));
    }

    public boolean isEmpty() {
        return active.isEmpty() && standby.isEmpty() && warmup.isEmpty();
    }

    /** Returns whether the task is present in any role. */
    public boolean has(TaskId task) {
        return active.contains(task) || standby.contains(task) || warmup.contains(task);
    }

    /** Returns whether any of the given tasks is present in the same role. */
    public boolean hasAnyOf(Tasks others) {
        return !Collections.disjoint(active, others.active)
                || !Collections.disjoint(standby, others.standby)
                || !Collections.disjoint(warmup, others.warmup);
    }

    /** Returns whether all of the given tasks are present in the same role. */
    public boolean hasAllOf(Tasks others) {
        return active.containsAll(others.active)
                && standby.containsAll(others.standby)
                && warmup.containsAll(others.warmup);
    }

    /** Returns the intersection, role by role. */
    public Tasks and(Tasks others) {
        return new Tasks(common(active, others.active), common(standby, others.standby), common(warmup, others.warmup));
    }

    /** Returns the difference, role by role. */
    public Tasks minus(Tasks others) {
        return new Tasks(
                without(active, others.active), without(standby, others.standby), without(warmup, others.warmup));
    }

    public Tasks plus(Tasks others) {
        return new Tasks(both(active, others.active), both(standby, others.standby), both(warmup, others.warmup));
    }

    private static SortedSet<TaskId> common(SortedSet<TaskId> one, SortedSet<TaskId> other) {
        SortedSet<TaskId> tasks = new TreeSet<>(one);
        tasks.retainAll(other);
        return tasks;
    }

    private static SortedSet<TaskId> without(SortedSet<TaskId> one, SortedSet<TaskId> other) {
        SortedSet<TaskId> tasks = new TreeSet<>(one);
        tasks.removeAll(other);
        return tasks;
    }

    private static SortedSet<TaskId> both(SortedSet<TaskId> one, SortedSet<TaskId> other) {
        SortedSet<TaskId> tasks = new TreeSet<>(one);
        tasks.addAll(other);
        return tasks;
    }
}
