package io.millrace.coordinator.group.streams.task;

import io.millrace.coordinator.group.streams.task.AssignmentState.Instance;
import io.millrace.coordinator.group.streams.task.AssignmentState.MemberTasks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Assigns standby tasks, never placing two replicas of a task on one process. A standby stays where it is or goes where
 * the state is. With rack-aware tags, spreading across tag values takes priority. Confined to one assignment
 * computation; runs after the active tasks are assigned.
 */
final class StandbyTaskAssignor {
    private final AssignmentState assignmentState;
    private final List<String> tags;
    private final int standbyReplicas;
    /** The maximum number of tasks that a member may have and still keep a standby. */
    private final int quota;

    /** The members that have had each task's state, those with a standby first. */
    private final Map<TaskId, List<MemberTasks>> previousHolders = new HashMap<>();

    StandbyTaskAssignor(AssignmentState assignmentState, List<TaskId> stateful, int wanted, List<String> tags) {
        this.assignmentState = assignmentState;
        this.tags = tags;
        this.standbyReplicas = Math.min(wanted, assignmentState.processes().size() - 1);
        int active = assignmentState.members().stream()
                .mapToInt(hand -> hand.active.size())
                .sum();
        int all = active + stateful.size() * Math.max(0, standbyReplicas);
        int members = assignmentState.members().size();
        this.quota = (all + members - 1) / members;
        assignmentState
                .members()
                .forEach(hand -> addPreviousHolder(hand, hand.assignee.current().standby()));
        assignmentState
                .members()
                .forEach(hand -> addPreviousHolder(hand, hand.assignee.current().active()));
        assignmentState
                .members()
                .forEach(hand ->
                        addPreviousHolder(hand, hand.assignee.stateOffsets().keySet()));
    }

    private void addPreviousHolder(MemberTasks hand, Iterable<TaskId> tasks) {
        tasks.forEach(task ->
                previousHolders.computeIfAbsent(task, _ -> new ArrayList<>(2)).add(hand));
    }

    void assign(List<TaskId> stateful) {
        Map<TaskId, List<Instance>> places = new HashMap<>();
        for (Instance process : assignmentState.processes()) {
            process.tasks.forEach(task -> places.computeIfAbsent(task, _ -> new ArrayList<>(standbyReplicas + 1))
                    .add(process));
        }
        for (TaskId task : stateful) {
            retainCurrent(task, places.getOrDefault(task, new ArrayList<>()));
        }
        for (TaskId task : stateful) {
            List<Instance> taken = places.getOrDefault(task, new ArrayList<>());
            while (taken.size() <= standbyReplicas) {
                addStandby(leastLoadedFor(task, taken), task, taken);
            }
        }
    }

    private void retainCurrent(TaskId task, List<Instance> taken) {
        for (MemberTasks hand : previousHolders.getOrDefault(task, List.of())) {
            if (taken.size() <= standbyReplicas
                    && hand.count() < quota
                    && !hand.process.tasks.contains(task)
                    && distinctTags(hand.process, taken) == maxDistinctTags(task, taken)) {
                addStandby(hand, task, taken);
            }
        }
    }

    private static void addStandby(MemberTasks hand, TaskId task, List<Instance> taken) {
        hand.addStandby(task);
        taken.add(hand.process);
    }

    private MemberTasks leastLoadedFor(TaskId task, List<Instance> taken) {
        int most = maxDistinctTags(task, taken);
        @Nullable Instance best = null;
        for (Instance process : assignmentState.processes()) {
            if (!process.tasks.contains(task)
                    && distinctTags(process, taken) == most
                    && (best == null || process.load() < best.load())) {
                best = process;
            }
        }
        return Objects.requireNonNull(best, "more task replicas than processes").leastLoaded();
    }

    private int maxDistinctTags(TaskId task, List<Instance> taken) {
        int most = 0;
        for (Instance process : tags.isEmpty() ? List.<Instance>of() : assignmentState.processes()) {
            int news = distinctTags(process, taken);
            if (news > most && !process.tasks.contains(task)) {
                most = news;
            }
            if (most == tags.size()) {
                return most;
            }
        }
        return most;
    }

    /** Counts the tags in which a process differs from all processes that already have the task. */
    private int distinctTags(Instance process, List<Instance> taken) {
        int news = 0;
        for (String tag : tags) {
            String value = process.tags.getOrDefault(tag, "");
            boolean isNew = true;
            for (Instance other : taken) {
                isNew &= !other.tags.getOrDefault(tag, "").equals(value);
            }
            news += isNew ? 1 : 0;
        }
        return news;
    }
}
