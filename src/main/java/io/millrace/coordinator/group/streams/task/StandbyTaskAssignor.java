package io.millrace.coordinator.group.streams.task;

import io.millrace.coordinator.group.streams.task.AssignmentState.Hand;
import io.millrace.coordinator.group.streams.task.AssignmentState.Instance;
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
    private final int copies;
    /** The maximum number of tasks that a member may have and still keep a standby. */
    private final int quota;

    /** The members that have had each task's state, those with a standby first. */
    private final Map<TaskId, List<Hand>> before = new HashMap<>();

    StandbyTaskAssignor(AssignmentState assignmentState, List<TaskId> stateful, int wanted, List<String> tags) {
        this.assignmentState = assignmentState;
        this.tags = tags;
        this.copies = Math.min(wanted, assignmentState.processes().size() - 1);
        int active = assignmentState.hands().stream()
                .mapToInt(hand -> hand.active.size())
                .sum();
        int all = active + stateful.size() * Math.max(0, copies);
        int members = assignmentState.hands().size();
        this.quota = (all + members - 1) / members;
        assignmentState.hands().forEach(hand -> note(hand, hand.runner.current().standby()));
        assignmentState.hands().forEach(hand -> note(hand, hand.runner.current().active()));
        assignmentState.hands().forEach(hand -> note(hand, hand.runner.states().keySet()));
    }

    private void note(Hand hand, Iterable<TaskId> tasks) {
        tasks.forEach(task ->
                before.computeIfAbsent(task, unused -> new ArrayList<>(2)).add(hand));
    }

    void assign(List<TaskId> stateful) {
        Map<TaskId, List<Instance>> places = new HashMap<>();
        for (Instance process : assignmentState.processes()) {
            process.tasks.forEach(task -> places.computeIfAbsent(task, unused -> new ArrayList<>(copies + 1))
                    .add(process));
        }
        for (TaskId task : stateful) {
            keep(task, places.getOrDefault(task, new ArrayList<>()));
        }
        for (TaskId task : stateful) {
            List<Instance> taken = places.getOrDefault(task, new ArrayList<>());
            while (taken.size() <= copies) {
                follow(idlestOf(task, taken), task, taken);
            }
        }
    }

    private void keep(TaskId task, List<Instance> taken) {
        for (Hand hand : before.getOrDefault(task, List.of())) {
            if (taken.size() <= copies
                    && hand.count() < quota
                    && !hand.process.tasks.contains(task)
                    && news(hand.process, taken) == mostNews(task, taken)) {
                follow(hand, task, taken);
            }
        }
    }

    private static void follow(Hand hand, TaskId task, List<Instance> taken) {
        hand.follow(task);
        taken.add(hand.process);
    }

    private Hand idlestOf(TaskId task, List<Instance> taken) {
        int most = mostNews(task, taken);
        @Nullable Instance best = null;
        for (Instance process : assignmentState.processes()) {
            if (!process.tasks.contains(task)
                    && news(process, taken) == most
                    && (best == null || process.load() < best.load())) {
                best = process;
            }
        }
        return Objects.requireNonNull(best, "more task replicas than processes").idlest();
    }

    private int mostNews(TaskId task, List<Instance> taken) {
        int most = 0;
        for (Instance process : tags.isEmpty() ? List.<Instance>of() : assignmentState.processes()) {
            int news = news(process, taken);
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
    private int news(Instance process, List<Instance> taken) {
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
