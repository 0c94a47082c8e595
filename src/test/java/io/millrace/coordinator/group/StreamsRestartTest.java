package io.millrace.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three instances of a stateful application restart, and their tasks stay with their state. */
class StreamsRestartTest {
    private static final List<String> PROCESSES = List.of("a", "b", "c");

    private final GroupDriver driver = new GroupDriver(
            GroupSettings.DEFAULTS,
            ConsumerTimings.fixed(GroupDriver.SESSION_TIMEOUT_MS, 5_000),
            groupId -> StreamsGroupConfig.DEFAULTS,
            FakeTopics.none().with("orders", 6).with("by-item", 6).with("counts", 6),
            new Random(1));
    private final Map<String, StreamsClient> running = new LinkedHashMap<>();
    private final Map<String, Set<TaskId>> before = new HashMap<>();
    private final Map<String, Set<TaskId>> everRun = new HashMap<>();
    private int members;

    @BeforeEach
    void runThreeInstances() {
        for (String process : PROCESSES) {
            start(process);
            run(3_000);
        }
        before.putAll(tasks());
        everRun.clear();
        assertThat(before.values()).allSatisfy(tasks -> assertThat(tasks).hasSize(4));
    }

    private StreamsClient start(String process) {
        StreamsClient client = new StreamsClient(driver, "m" + ++members, process, Topologies.counting());
        running.put(process, client);
        return client;
    }

    private void stop(String process) {
        Objects.requireNonNull(running.remove(process)).leave();
    }

    private void run(int ms) {
        for (int elapsed = 0; elapsed < ms; elapsed += 100) {
            running.forEach((process, client) -> {
                client.heartbeat();
                everRun.computeIfAbsent(process, _ -> new TreeSet<>())
                        .addAll(client.tasks().active());
            });
            driver.advanceMs(100);
        }
    }

    private Map<String, Set<TaskId>> tasks() {
        Map<String, Set<TaskId>> tasks = new HashMap<>();
        running.forEach((process, client) -> tasks.put(process, client.tasks().active()));
        return tasks;
    }

    /** Offsets for the tasks that a process ran, and older ones for all others. */
    private Map<TaskId, Long> disk(String process) {
        Map<TaskId, Long> offsets = new HashMap<>();
        before.forEach((owner, tasks) -> tasks.forEach(task -> offsets.put(task, owner.equals(process) ? 900L : 5L)));
        return offsets;
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 2_000, 3_000})
    void noTaskMovesWhenAllInstancesStopAndStartSecondsApart(int gapMs) {
        for (String process : PROCESSES) {
            stop(process);
            run(gapMs);
        }
        run(120_000);

        for (String process : List.of("c", "a", "b")) {
            start(process);
            run(gapMs);
        }

        assertThat(tasks()).isEqualTo(before).isEqualTo(everRun);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 3_000})
    void noTaskMovesInARollingRestart(int gapMs) {
        for (String process : PROCESSES) {
            stop(process);
            run(gapMs);
            start(process);
            run(gapMs);
        }

        assertThat(tasks()).isEqualTo(before).isEqualTo(everRun);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 3_000})
    void noTaskMovesWhenInstancesAreKilledAndRestarted(int gapMs) {
        for (String process : PROCESSES) {
            start(process).reports(disk(process));
            run(gapMs);
        }

        run(GroupDriver.SESSION_TIMEOUT_MS);

        assertThat(tasks()).isEqualTo(before).isEqualTo(everRun);
    }

    @Test
    void lateInstancesGetTheirTasksBack() {
        PROCESSES.forEach(this::stop);

        for (String process : PROCESSES) {
            start(process);
            run(20_000);
        }

        assertThat(everRun.get("a")).hasSize(12);
        assertThat(tasks().get("c")).isEqualTo(before.get("c"));
    }

    @Test
    void aNewCoordinatorFollowsTheMostRecentReportedOffsets() {
        PROCESSES.forEach(this::stop);
        driver.failOver();

        List.of("b", "c", "a").forEach(process -> start(process).reports(disk(process)));
        run(1_000);

        assertThat(tasks()).isEqualTo(before).isEqualTo(everRun);
    }

    @Test
    void aNewCoordinatorWaitsForStatesThatNoMemberReports() {
        PROCESSES.forEach(this::stop);
        driver.failOver();

        for (String process : List.of("b", "c", "a")) {
            Map<TaskId, Long> own = disk(process);
            own.keySet().retainAll(before.getOrDefault(process, Set.of()));
            start(process).reports(own);
            run(3_000);
        }

        assertThat(tasks()).isEqualTo(before).isEqualTo(everRun);
    }

    @Test
    void othersTakeOverWhenAnInstanceDoesNotReturn() {
        stop("c");

        run(StreamsGroupConfig.DEFAULTS.rejoinDelayMs() + 500);

        assertThat(tasks().values()).allSatisfy(tasks -> assertThat(tasks).hasSize(6));
    }

    @Test
    void othersTakeOverAsSoonAsASessionExpires() {
        running.remove("c");

        run(GroupDriver.SESSION_TIMEOUT_MS + 500);

        assertThat(tasks().values()).allSatisfy(tasks -> assertThat(tasks).hasSize(6));
    }

    @Test
    void anInstanceInACrashLoopDoesNotPostponeTheAssignmentForever() {
        stop("b");
        stop("c");

        for (int round = 0; round < 30; round++) {
            start("c");
            run(1_000);
            stop("c");
            run(1_000);
        }

        assertThat(everRun.get("a")).hasSizeGreaterThan(4);
    }
}
