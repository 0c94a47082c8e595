package io.millrace.coordinator.group.streams.task;

import java.util.Collections;
import java.util.Map;

/**
 * A member as input to the task assignor. Immutable while its maps are. They are not copied, because the members of a process
 * share one, and {@link Map#copyOf} takes quadratic time for the keys that a client can choose.
 *
 * @param processId identifies the members that share a disk and fail together
 * @param tags client tags, such as the zone
 * @param current its current tasks
 * @param stateOffsets the tasks with state on its process's disk, each with the sum of its changelog offsets or {@link
 *     #CAUGHT_UP}
 */
public record TaskAssignee(
        String memberId, String processId, Map<String, String> tags, Tasks current, Map<TaskId, Long> stateOffsets) {
    /** The offset of state that its process keeps up to date, or kept up to date until it stopped. */
    public static final long CAUGHT_UP = Long.MAX_VALUE;

    public TaskAssignee {
        tags = Collections.unmodifiableMap(tags);
        stateOffsets = Collections.unmodifiableMap(stateOffsets);
    }

    TaskAssignee with(Tasks tasks) {
        return new TaskAssignee(memberId, processId, tags, tasks, stateOffsets);
    }
}
