package io.millrace.coordinator.group.streams.task;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The sticky task assignor. Each task is active exactly once, the load is balanced, and standbys are on other
 * processes. The current assignment is kept unless a new one is better, so no task moves without a reason. Stateless.
 */
public final class StreamsTaskAssignor {
    /** Kafka's name for this assignor. */
    public static final String NAME = "sticky";

    /** The result is re-evaluated up to this many times, so that the next assignment does not change it again. */
    private static final int MAX_ROUNDS = 5;

    private StreamsTaskAssignor() {}

    /**
     * Computes the tasks by member ID.
     *
     * @param standbys the desired standbys per stateful task; fewer if there are not enough other processes
     * @param tags the tags across whose values standbys are spread
     */
    public static Map<String, Tasks> assign(
            Collection<TaskAssignee> runners, TopologyTasks space, int standbys, List<String> tags) {
        Map<String, Tasks> made = runners.isEmpty() ? Map.of() : assignOnce(runners, space, standbys, tags);
        for (int round = 1; round < MAX_ROUNDS; round++) {
            Map<String, Tasks> latest = made;
            List<TaskAssignee> having = runners.stream()
                    .map(runner -> runner.with(latest.getOrDefault(runner.memberId(), Tasks.NONE)))
                    .toList();
            made = having.isEmpty() ? made : assignOnce(having, space, standbys, tags);
            if (made.equals(latest)) {
                return made;
            }
        }
        return made;
    }

    private static Map<String, Tasks> assignOnce(
            Collection<TaskAssignee> runners, TopologyTasks space, int standbys, List<String> tags) {
        AssignmentState assignmentState = new AssignmentState(runners);
        new ActiveTaskAssignor(assignmentState, space.all()).assign();
        List<TaskId> stateful = space.stateful();
        if (standbys > 0 && assignmentState.processes().size() > 1) {
            new StandbyTaskAssignor(assignmentState, stateful, standbys, tags).assign(stateful);
        }
        Map<String, Tasks> made = assignmentState.tasks();
        Map<String, Tasks> current = new LinkedHashMap<>();
        runners.forEach(runner -> current.put(runner.memberId(), runner.current()));
        int copies = Math.min(standbys, assignmentState.processes().size() - 1);
        boolean stays = isComplete(runners, space, copies)
                && spread(current, false) <= spread(made, false)
                && spread(current, true) <= spread(made, true)
                && countCaughtUp(runners, current) >= countCaughtUp(runners, made)
                && tagDiversity(runners, current, tags) >= tagDiversity(runners, made, tags);
        return stays ? current : made;
    }

    /**
     * Returns whether every task is active exactly once, has its standbys on other processes, and no other task is
     * assigned.
     */
    private static boolean isComplete(Collection<TaskAssignee> runners, TopologyTasks space, int copies) {
        Set<TaskId> active = new HashSet<>();
        Map<TaskId, Integer> followers = new HashMap<>();
        Map<String, Set<TaskId>> byProcess = new HashMap<>();
        for (TaskAssignee runner : runners) {
            Set<TaskId> ofProcess = byProcess.computeIfAbsent(runner.processId(), _ -> new HashSet<>());
            if (!runner.current().warmup().isEmpty()) {
                return false;
            }
            for (TaskId task : runner.current().active()) {
                if (!space.has(task) || !active.add(task) || !ofProcess.add(task)) {
                    return false;
                }
            }
            for (TaskId task : runner.current().standby()) {
                if (!space.has(task) || !ofProcess.add(task)) {
                    return false;
                }
                followers.merge(task, 1, Integer::sum);
            }
        }
        List<TaskId> stateful = space.stateful();
        return active.size() == space.all().size()
                && followers.size() == (copies > 0 ? stateful.size() : 0)
                && stateful.stream().allMatch(task -> followers.getOrDefault(task, 0) == Math.max(0, copies));
    }

    private static int spread(Map<String, Tasks> tasks, boolean withStandbys) {
        IntSummaryStatistics counts = tasks.values().stream()
                .mapToInt(each ->
                        each.active().size() + (withStandbys ? each.standby().size() : 0))
                .summaryStatistics();
        return counts.getMax() - counts.getMin();
    }

    /** Counts the active tasks that are assigned to a process with caught-up state for them. */
    private static long countCaughtUp(Collection<TaskAssignee> runners, Map<String, Tasks> tasks) {
        return runners.stream()
                .mapToLong(runner -> tasks.getOrDefault(runner.memberId(), Tasks.NONE).active().stream()
                        .filter(task -> runner.stateOffsets().getOrDefault(task, 0L) == TaskAssignee.CAUGHT_UP)
                        .count())
                .sum();
    }

    private record TaggedTask(String tag, String value, TaskId task) {}

    /** Counts the tag values across which the tasks are spread. */
    private static int tagDiversity(Collection<TaskAssignee> runners, Map<String, Tasks> tasks, List<String> tags) {
        Set<TaggedTask> places = new HashSet<>();
        for (String tag : tags) {
            for (TaskAssignee runner : runners) {
                String value = runner.tags().getOrDefault(tag, "");
                Tasks own = tasks.getOrDefault(runner.memberId(), Tasks.NONE);
                own.active().forEach(task -> places.add(new TaggedTask(tag, value, task)));
                own.standby().forEach(task -> places.add(new TaggedTask(tag, value, task)));
            }
        }
        return places.size();
    }
}
