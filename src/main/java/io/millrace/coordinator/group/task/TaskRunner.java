package io.millrace.coordinator.group.task;

import java.util.Map;

/**
 * Somebody to whom tasks may be given. Immutable.
 *
 * @param processId by which those are known that share one disk, and fail together
 * @param tags such as the zone it is in
 * @param current what it has now
 * @param states tasks whose state is on the disk of its process, each with the sum of its changelog offsets or {@link #CAUGHT_UP}
 */
public record TaskRunner(
        String memberId, String processId, Map<String, String> tags, Tasks current, Map<TaskId, Long> states) {
    /** Stands for the offset of a state that its process keeps up to date, or kept up to date until it stopped. */
    public static final long CAUGHT_UP = Long.MAX_VALUE;

    public TaskRunner {
        tags = Map.copyOf(tags);
        states = Map.copyOf(states);
    }

    TaskRunner with(Tasks tasks) {
        return new TaskRunner(memberId, processId, tags, tasks, states);
    }
}
