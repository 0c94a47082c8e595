package io.millrace.coordinator.group.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.SchemaRequests;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

class TaskAssigneeTest {
    /** Quadratic copies of these maps take hours. */
    @Test
    @Timeout(value = 120, threadMode = ThreadMode.SEPARATE_THREAD)
    void collidingTagsAndTasksDoNotDelayAnAssignment() {
        Map<String, String> tags = new HashMap<>();
        Map<TaskId, Long> states = new HashMap<>();
        for (int i = 0; i < 60_000; i++) {
            tags.put(SchemaRequests.collidingName(i), "");
            states.put(new TaskId(SchemaRequests.collidingName(i), 0), 7L);
        }

        for (int member = 0; member < 1_000; member++) {
            TaskAssignee assignee = new TaskAssignee("m" + member, "p", tags, Tasks.NONE, states);

            assertThat(assignee.tags().size()).isEqualTo(60_000);
            assertThat(assignee.stateOffsets().size()).isEqualTo(60_000);
        }
    }
}
