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
        final List<Hand> hands = new ArrayList<>();
        final Set<TaskId> tasks = new HashSet<>();

        Instance(Map<String, String> tags) {
            this.tags = tags;
        }

        /** Returns the average number of tasks per member. */
        double load() {
            return (double) tasks.size() / hands.size();
        }

        Hand idlest() {
            Hand idlest = hands.get(0);
            for (Hand hand : hands) {
                idlest = hand.count() < idlest.count() ? hand : idlest;
            }
            return idlest;
        }
    }

    /** One member and the tasks assigned to it so far. */
    static final class Hand {
        final TaskAssignee runner;
        final Instance process;
        final Set<TaskId> active = new HashSet<>();
        final Set<TaskId> standby = new HashSet<>();
        private final Map<String, Integer> activeByPart = new HashMap<>();

        Hand(TaskAssignee runner, Instance process) {
            this.runner = runner;
            this.process = process;
        }

        int count() {
            return active.size() + standby.size();
        }

        int activeOf(String part) {
            return activeByPart.getOrDefault(part, 0);
        }

        void activate(TaskId task) {
            active.add(task);
            process.tasks.add(task);
            activeByPart.merge(task.subtopology(), 1, Integer::sum);
        }

        void deactivate(TaskId task) {
            active.remove(task);
            process.tasks.remove(task);
            activeByPart.merge(task.subtopology(), -1, Integer::sum);
        }

        /**
         * Returns the offset of this member's state for a task, or a negative value if it has none. An assigned standby
         * counts as caught up.
         */
        long offsetOf(TaskId task) {
            boolean follows = runner.current().standby().contains(task)
                    || runner.current().warmup().contains(task);
            return follows ? TaskAssignee.CAUGHT_UP : runner.states().getOrDefault(task, -1L);
        }

        void follow(TaskId task) {
            standby.add(task);
            process.tasks.add(task);
        }

        Tasks tasks() {
            return new Tasks(new TreeSet<>(active), new TreeSet<>(standby), new TreeSet<>());
        }
    }

    private final Map<String, Instance> processes = new LinkedHashMap<>();
    private final List<Hand> hands = new ArrayList<>();

    AssignmentState(Collection<TaskAssignee> runners) {
        for (TaskAssignee runner : runners) {
            Instance process = processes.computeIfAbsent(runner.processId(), unused -> new Instance(runner.tags()));
            Hand hand = new Hand(runner, process);
            process.hands.add(hand);
            hands.add(hand);
        }
    }

    Collection<Instance> processes() {
        return processes.values();
    }

    List<Hand> hands() {
        return hands;
    }

    Map<String, Tasks> tasks() {
        Map<String, Tasks> tasks = new LinkedHashMap<>();
        hands.forEach(hand -> tasks.put(hand.runner.memberId(), hand.tasks()));
        return tasks;
    }
}
