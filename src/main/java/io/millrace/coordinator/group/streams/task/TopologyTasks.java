package io.millrace.coordinator.group.streams.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** All tasks of an application, by subtopology. Immutable. */
public record TopologyTasks(SortedMap<String, SubtopologyTasks> subtopologies) {
    public static final TopologyTasks NONE = new TopologyTasks(new TreeMap<>());

    public TopologyTasks {
        subtopologies = Collections.unmodifiableSortedMap(new TreeMap<>(subtopologies));
    }

    /**
     * A subtopology.
     *
     * @param stateful whether its tasks have state that standbys can replicate
     */
    public record SubtopologyTasks(int taskCount, boolean stateful) {}

    /** Whether there is such a task. */
    public boolean has(TaskId task) {
        SubtopologyTasks part = subtopologies.get(task.subtopology());
        return part != null && task.partition() >= 0 && task.partition() < part.taskCount();
    }

    /** Whether any task is stateful. */
    public boolean hasState() {
        return subtopologies.values().stream().anyMatch(SubtopologyTasks::stateful);
    }

    /** Whether a task exists and is stateful. */
    public boolean isStateful(TaskId task) {
        SubtopologyTasks part = subtopologies.get(task.subtopology());
        return part != null && part.stateful();
    }

    /** Returns all tasks, grouped by subtopology. */
    public List<TaskId> all() {
        return collect(false);
    }

    /** Returns the stateful tasks. */
    public List<TaskId> stateful() {
        return collect(true);
    }

    private List<TaskId> collect(boolean statefulOnly) {
        List<TaskId> tasks = new ArrayList<>();
        subtopologies.forEach((id, part) -> {
            for (int partition = 0; partition < part.taskCount() && (part.stateful() || !statefulOnly); partition++) {
                tasks.add(new TaskId(id, partition));
            }
        });
        return tasks;
    }
}
