package io.millrace.partition.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionScheduleTest {
    private final PartitionSchedule<String> schedule = new PartitionSchedule<>(10);
    private final List<String> visited = new ArrayList<>();

    @Test
    void visitsAnIdlePartitionOnlyAfterItIsActivatedAgain() {
        PartitionSchedule.Entry<String> woken = schedule.add("woken", 0);
        schedule.add("idle", 0);
        schedule.add("busy", 0);
        schedule.deactivateIf(name -> !name.equals("busy"));

        schedule.activate(woken);
        schedule.activate(woken);
        schedule.forEachActive(visited::add);

        assertThat(visited).containsExactly("busy", "woken");
    }

    @Test
    void runsPostponedChecksFirstAndNoneEarly() {
        List.of("a", "b").forEach(name -> schedule.add(name, 0));
        schedule.runDueChecks(10, name -> name.equals("a") && visited.add(name));
        schedule.add("late", 15);

        schedule.runDueChecks(20, visited::add);

        assertThat(visited).containsExactly("a", "b", "a");
    }

    @Test
    void forgetsARemovedPartition() {
        PartitionSchedule.Entry<String> removed = schedule.add("removed", 0);
        schedule.add("kept", 0);

        schedule.remove(removed);
        schedule.remove(removed);
        schedule.activate(removed);

        assertThat(schedule.any()).contains("kept");
        assertThat(schedule.all()).containsExactly("kept");
        assertThat(schedule.size()).isOne();
        schedule.forEachActive(visited::add);
        schedule.runDueChecks(10, visited::add);
        assertThat(visited).containsExactly("kept", "kept");
    }
}
