package io.millrace.coordinator.group.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Seeds;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.coordinator.group.api.streams.assignor.TopologyDescriber;
import org.apache.kafka.coordinator.group.streams.assignor.AssignmentConfigsImpl;
import org.apache.kafka.coordinator.group.streams.assignor.GroupSpecImpl;
import org.apache.kafka.coordinator.group.streams.assignor.MemberMetadataAndStateImpl;
import org.apache.kafka.coordinator.group.streams.assignor.StickyTaskAssignor;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Instances come and go: our assignor is as fair as Kafka's, and moves no more active tasks. */
@Tag("slow")
class KafkaStickyTasksTest {
    private static final int STEPS = 25;

    private final Map<String, TaskAssignee> members = new LinkedHashMap<>();
    private TopologyTasks space = TopologyTasks.NONE;
    private int standbys;
    private int named;

    private void join(Random random) {
        String process = "p-" + ++named;
        for (int thread = 0; thread <= random.nextInt(3); thread++) {
            String id = "m-" + named + "-" + thread;
            members.put(id, new TaskAssignee(id, process, Map.of(), Tasks.NONE, Map.of()));
        }
    }

    private void leave(Random random) {
        List<String> processes = members.values().stream()
                .map(TaskAssignee::processId)
                .distinct()
                .toList();
        String gone = processes.get(random.nextInt(processes.size()));
        if (processes.size() > 1) {
            members.values().removeIf(member -> member.processId().equals(gone));
        }
    }

    private static TopologyTasks space(Random random) {
        TreeMap<String, TopologyTasks.SubtopologyTasks> parts = new TreeMap<>();
        for (int part = 0; part <= random.nextInt(4); part++) {
            parts.put("s" + part, new TopologyTasks.SubtopologyTasks(1 + random.nextInt(12), random.nextBoolean()));
        }
        return new TopologyTasks(parts);
    }

    private void take(Map<String, Tasks> assigned) {
        members.replaceAll((id, member) -> new TaskAssignee(
                id, member.processId(), member.tags(), assigned.getOrDefault(id, Tasks.NONE), Map.of()));
    }

    @RepeatedTest(60)
    void isAsFairAndMovesNoMore(RepetitionInfo repetition) {
        Random random = Seeds.random("KafkaStickyTasksTest", repetition.getCurrentRepetition());
        space = space(random);
        standbys = random.nextInt(3);
        join(random);
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(5)) {
                case 0, 1 -> join(random);
                case 2, 3 -> leave(random);
                default -> standbys = random.nextInt(3);
            }

            Map<String, Tasks> ours = StreamsTaskAssignor.assign(members.values(), space, standbys, List.of());
            Map<String, Tasks> kafkas = kafkas();

            assertComplete(ours);
            assertThat(spread(ours)).isLessThanOrEqualTo(1).isLessThanOrEqualTo(Math.max(1, spread(kafkas)));
            if (spread(kafkas) <= 1) {
                assertThat(moved(ours)).as("step %d", step).isLessThanOrEqualTo(moved(kafkas));
            }
            take(ours);
            assertThat(StreamsTaskAssignor.assign(members.values(), space, standbys, List.of()))
                    .as("nothing has changed")
                    .isEqualTo(ours);
        }
    }

    private void assertComplete(Map<String, Tasks> assigned) {
        List<TaskId> active = new ArrayList<>();
        Map<TaskId, Set<String>> places = new HashMap<>();
        int copies = Math.min(
                standbys,
                (int) members.values().stream()
                                .map(TaskAssignee::processId)
                                .distinct()
                                .count()
                        - 1);
        int standby = 0;
        for (TaskAssignee member : members.values()) {
            Tasks tasks = assigned.getOrDefault(member.memberId(), Tasks.NONE);
            active.addAll(tasks.active());
            standby += tasks.standby().size();
            for (Collection<TaskId> role : List.of(tasks.active(), tasks.standby())) {
                for (TaskId task : role) {
                    assertThat(places.computeIfAbsent(task, _ -> new HashSet<>())
                                    .add(member.processId()))
                            .as("%s once in %s", task, member.processId())
                            .isTrue();
                }
            }
        }
        assertThat(active).containsExactlyInAnyOrderElementsOf(space.all());
        assertThat(standby).isEqualTo(space.stateful().size() * copies);
    }

    private static int spread(Map<String, Tasks> assigned) {
        var counts = assigned.values().stream()
                .mapToInt(tasks -> tasks.active().size())
                .summaryStatistics();
        return counts.getMax() - counts.getMin();
    }

    /** Active tasks whose member is there and does not have them any more. */
    private long moved(Map<String, Tasks> assigned) {
        return members.values().stream()
                .mapToLong(member -> member.current().active().stream()
                        .filter(task -> !assigned.getOrDefault(member.memberId(), Tasks.NONE)
                                .active()
                                .contains(task))
                        .count())
                .sum();
    }

    private Map<String, Tasks> kafkas() {
        Map<String, MemberMetadataAndStateImpl> specs = new HashMap<>();
        members.forEach((id, member) -> specs.put(
                id,
                new MemberMetadataAndStateImpl(
                        Optional.empty(),
                        Optional.empty(),
                        member.processId(),
                        member.tags(),
                        byPart(member.current().active()),
                        byPart(member.current().standby()),
                        Map.of(),
                        Map.of(),
                        Map.of())));
        Map<String, Tasks> assigned = new HashMap<>();
        new StickyTaskAssignor()
                .assign(new GroupSpecImpl(specs, new AssignmentConfigsImpl(standbys, List.of())), new Parts())
                .members()
                .forEach((id, tasks) ->
                        assigned.put(id, Tasks.of(tasks(tasks.activeTasks()), tasks(tasks.standbyTasks()), List.of())));
        return assigned;
    }

    private static Map<String, Set<Integer>> byPart(Collection<TaskId> tasks) {
        Map<String, Set<Integer>> parts = new HashMap<>();
        tasks.forEach(task ->
                parts.computeIfAbsent(task.subtopology(), _ -> new HashSet<>()).add(task.partition()));
        return parts;
    }

    private static List<TaskId> tasks(Map<String, Set<Integer>> parts) {
        return parts.entrySet().stream()
                .flatMap(part -> part.getValue().stream().map(partition -> new TaskId(part.getKey(), partition)))
                .toList();
    }

    private final class Parts implements TopologyDescriber {
        @Override
        public List<String> subtopologies() {
            return List.copyOf(space.subtopologies().keySet());
        }

        @Override
        public int maxNumInputPartitions(String subtopologyId) {
            return Objects.requireNonNull(space.subtopologies().get(subtopologyId))
                    .taskCount();
        }

        @Override
        public boolean isStateful(String subtopologyId) {
            return Objects.requireNonNull(space.subtopologies().get(subtopologyId))
                    .stateful();
        }
    }

    private static long processorNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** By the time of the processor, since others may use it too. */
    @Test
    void assignsALargeApplicationInNoTime() {
        TreeMap<String, TopologyTasks.SubtopologyTasks> parts = new TreeMap<>();
        for (int part = 0; part < 20; part++) {
            parts.put("part-" + part, new TopologyTasks.SubtopologyTasks(100, part % 2 == 0));
        }
        space = new TopologyTasks(parts);
        standbys = 1;
        for (int instance = 0; instance < 200; instance++) {
            String id = "m-" + instance;
            members.put(
                    id,
                    new TaskAssignee(id, "p-" + instance, Map.of("zone", "z" + instance % 3), Tasks.NONE, Map.of()));
        }
        long bestNanos = Long.MAX_VALUE;
        for (int round = 0; round < 30; round++) {
            long beganNanos = processorNanos();
            Map<String, Tasks> assigned =
                    StreamsTaskAssignor.assign(members.values(), space, standbys, List.of("zone"));
            bestNanos = Math.min(bestNanos, processorNanos() - beganNanos);
            assertComplete(assigned);
            take(assigned);
            members.remove("m-" + round);
        }
        System.out.println("2,000 tasks for 200 instances: " + bestNanos / 1_000 + " us");
        assertThat(bestNanos).isLessThan(100_000_000);
    }
}
