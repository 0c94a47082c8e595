package io.millrace.coordinator.group.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

class StateSwapsTest {
    /** The states are those of a balanced assignment, plus leftovers with the same offset, which mislead a greedy placement. */
    @RepeatedTest(50)
    void noTaskRestoresWhenABalancedAssignmentWithoutRestoresExists(RepetitionInfo repetition) {
        Random random = Seeds.random("StateSwapsTest", repetition.getCurrentRepetition());
        int members = 2 + random.nextInt(8);
        int share = 1 + random.nextInt(5);
        TopologyTasks space = new TopologyTasks(
                new TreeMap<>(Map.of("0", new TopologyTasks.SubtopologyTasks(members * share, true))));
        List<TaskId> tasks = new ArrayList<>(space.all());
        Collections.shuffle(tasks, random);
        List<TaskAssignee> runners = new ArrayList<>();
        for (int member = 0; member < members; member++) {
            Map<TaskId, Long> states = new HashMap<>();
            tasks.subList(member * share, (member + 1) * share).forEach(task -> states.put(task, 7L));
            random.ints(share, 0, tasks.size()).forEach(index -> states.put(tasks.get(index), 7L));
            runners.add(new TaskAssignee("m" + member, "p" + member, Map.of(), Tasks.NONE, states));
        }

        Map<String, Tasks> assigned = StreamsTaskAssignor.assign(runners, space, 0, List.of());

        assertThat(assigned.values()).flatExtracting(Tasks::active).containsExactlyInAnyOrderElementsOf(tasks);
        assertThat(runners)
                .allSatisfy(runner -> assertThat(assigned.getOrDefault(runner.memberId(), Tasks.NONE)
                                .active())
                        .hasSize(share)
                        .isSubsetOf(runner.stateOffsets().keySet()));
    }
}
