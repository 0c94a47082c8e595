package io.millrace.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Reply;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * Threads of an application come, go, crash and miss answers, and coordinators die: a task is never active twice, a process never has the
 * same state open twice, and in the end every task runs.
 */
class StreamsGroupPropertyTest {
    private static final int STEPS = 200;

    private final FakeTopics topics =
            FakeTopics.none().with("orders", 5).with("by-item", 5).with("counts", 5);
    private final List<StreamsClient> clients = new ArrayList<>();
    private int standbys;
    private int named;
    private GroupDriver driver = driver(new Random(0));

    private GroupDriver driver(Random random) {
        return new GroupDriver(
                GroupSettings.DEFAULTS,
                ConsumerTimings.fixed(GroupDriver.SESSION_TIMEOUT_MS, 5_000),
                groupId -> new StreamsGroupConfig(
                        45_000, 5_000, 1_000, standbys, 3_000, 300, 5_000, List.of(), 60_000, 10_000),
                topics,
                random);
    }

    @RepeatedTest(25)
    void aTaskIsNeverActiveTwice(RepetitionInfo repetition) {
        Random random = Seeds.random("StreamsGroupPropertyTest", repetition.getCurrentRepetition());
        driver = driver(random);
        start(random);
        for (int step = 0; step < STEPS; step++) {
            act(random);
            check();
        }

        standbys = 1;
        start(random);
        start(random);
        for (int round = 0; round < 130; round++) {
            driver.advanceMs(500);
            clients.forEach(this::heartbeat);
            check();
        }

        assertThat(driver.send(new StreamsGroupDescribe(StreamsClient.GROUP))
                        .reply()
                        .state())
                .isEqualTo("Stable");
        Set<TaskId> running = new TreeSet<>();
        Set<TaskId> copied = new TreeSet<>();
        clients.forEach(client -> running.addAll(client.tasks().active()));
        clients.forEach(client -> copied.addAll(client.tasks().standby()));
        assertThat(running).hasSize(10);
        assertThat(copied).hasSize(5);
    }

    private void start(Random random) {
        String process = "p-" + ++named;
        for (int thread = 0; thread <= random.nextInt(2); thread++) {
            clients.add(new StreamsClient(driver, process + "-" + thread, process, Topologies.counting()));
        }
    }

    private void act(Random random) {
        StreamsClient client = clients.get(random.nextInt(clients.size()));
        switch (random.nextInt(24)) {
            case 0 -> start(random);
            case 1 -> crash(client, random);
            case 2 -> {
                if (clients.size() > 1
                        && client.epoch() > 0
                        && client.send(-1).refused().isEmpty()) {
                    clients.remove(client);
                }
            }
            case 3 -> driver.failOver();
            case 4 -> standbys = random.nextInt(3);
            case 5 -> driver.advanceMs(random.nextInt(10_000));
            case 6, 7 -> {
                if (client.epoch() > 0) {
                    client.send(client.epoch()); // Whose answer is lost.
                }
            }
            default -> {
                driver.advanceMs(random.nextInt(200));
                heartbeat(client);
            }
        }
    }

    /** A process is gone; the coordinator hears nothing of it for a while. */
    private void crash(StreamsClient client, Random random) {
        if (random.nextInt(3) == 0
                && clients.stream().anyMatch(other -> !other.processId().equals(client.processId()))) {
            clients.removeIf(other -> other.processId().equals(client.processId()));
        }
    }

    /** A member that is not one any more gives everything up and joins again. */
    private void heartbeat(StreamsClient client) {
        Pending<Reply> answer = client.send(client.epoch());
        if (answer.refused().isPresent()) {
            assertThat(answer.refusal())
                    .isIn(Reason.UNKNOWN_MEMBER_ID, Reason.FENCED_MEMBER_EPOCH, Reason.GROUP_ID_NOT_FOUND);
            client.forget();
        } else {
            client.obey(answer.reply());
        }
    }

    private void check() {
        Set<TaskId> active = new HashSet<>();
        Set<String> open = new HashSet<>();
        for (StreamsClient client : clients) {
            for (TaskId task : client.tasks().active()) {
                assertThat(active.add(task)).as("%s is active once", task).isTrue();
                assertThat(open.add(client.processId() + task))
                        .as("%s is open once in %s", task, client.processId())
                        .isTrue();
            }
            for (TaskId task : client.tasks().standby()) {
                assertThat(open.add(client.processId() + task))
                        .as("%s is open once in %s", task, client.processId())
                        .isTrue();
            }
        }
    }
}
