package io.millrace.coordinator.group.streams.task;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The members and their tasks while an assignment is being computed. Confined to that computation. */
final class AssignmentState {
    /** The members of one process, which share a state directory. */
    static final class Instance {
        final Map<String, String> tags;
        final List<MemberTasks> hands = new ArrayList<>();
        final Set<TaskId> tasks = new HashSet<>();

        Instance(Map<String, String> tags) {
            this.tags = tags;
        }

        /** Returns the average number of tasks per member. */
        double load() {
            return (double) tasks.size() / hands.size();
        }

        MemberTasks leastLoaded() {
            MemberTasks idlest = hands.get(0);
            for (MemberTasks hand : hands) {
                idlest = hand.count() < idlest.count() ? hand : idlest;
            }
            return idlest;
        }
    }

    /** One member and the tasks assigned to it so far. */
    static final class MemberTasks {
        final TaskAssignee assignee;
        final Instance process;
        final Set<TaskId> active = new HashSet<>();
        final Set<TaskId> standby = new HashSet<>();
        private final Map<String, Integer> activeBySubtopology = new HashMap<>();

        MemberTasks(TaskAssignee assignee, Instance process) {
            this.assignee = assignee;
            this.process = process;
        }

        int count() {
            return active.size() + standby.size();
        }

        int activeCount(String part) {
            return activeBySubtopology.getOrDefault(part, 0);
        }

        void activate(TaskId task) {
            active.add(task);
            process.tasks.add(task);
            activeBySubtopology.merge(task.subtopology(), 1, Integer::sum);
        }

        void deactivate(TaskId task) {
            active.remove(task);
            process.tasks.remove(task);
            activeBySubtopology.merge(task.subtopology(), -1, Integer::sum);
        }

        /**
         * Returns the offset of this member's state for a task, or a negative value if it has none. An assigned standby
         * counts as caught up.
         */
        long offsetOf(TaskId task) {
            boolean follows = assignee.current().standby().contains(task)
                    || assignee.current().warmup().contains(task);
            return follows ? TaskAssignee.CAUGHT_UP : assignee.stateOffsets().getOrDefault(task, -1L);
        }

        void addStandby(TaskId task) {
            standby.add(task);
            process.tasks.add(task);
        }

        Tasks tasks() {
            return new Tasks(new TreeSet<>(active), new TreeSet<>(standby), new TreeSet<>());
        }
    }

    private final Map<String, Instance> processes = new LinkedHashMap<>();
    private final List<MemberTasks> members = new ArrayList<>();

    AssignmentState(Collection<TaskAssignee> runners) {
        for (TaskAssignee runner : runners) {
            Instance process = processes.computeIfAbsent(runner.processId(), _ -> new Instance(runner.tags()));
            MemberTasks hand = new MemberTasks(runner, process);
            process.hands.add(hand);
            members.add(hand);
        }
    }

    Collection<Instance> processes() {
        return processes.values();
    }

    List<MemberTasks> members() {
        return members;
    }

    Map<String, Tasks> tasks() {
        Map<String, Tasks> tasks = new LinkedHashMap<>();
        members.forEach(hand -> tasks.put(hand.assignee.memberId(), hand.tasks()));
        return tasks;
    }
}
