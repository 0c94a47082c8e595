package io.millrace.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.Allocation;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.TestHeap;
import io.millrace.coordinator.group.command.InitializeShareState;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.command.ShareStateInitialized;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.StreamsTopology;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A heartbeat that changes nothing must not cost more in a large group: 200 members that subscribe to 100 topics. */
class HeartbeatAllocationTest {

    private static final int MEMBERS = 200;

    /** Includes the request and the driver, and holds without a JIT compiler. */
    private static final long MAX_BYTES = 8_000;

    private static final ClientIdentity CLIENT = new ClientIdentity("app", "/127.0.0.1");

    private final String[] names =
            IntStream.range(0, 100).mapToObj(number -> "topic-" + number).toArray(String[]::new);
    private final FakeTopics topics = FakeTopics.none();
    private final GroupDriver driver = new GroupDriver(topics, TestHeap.unlimited());

    HeartbeatAllocationTest() {
        Arrays.stream(names).forEach(name -> topics.with(name, 4));
    }

    /** Runs rounds of heartbeats until the assignment is stable. */
    private void settle(Runnable round) {
        for (int count = 0; count < 6; count++) {
            round.run();
            driver.advanceMs(5_000);
        }
    }

    private void assertCheap(Runnable round) {
        round.run();
        int events = driver.log().size();

        long bytes = Allocation.of(round) / MEMBERS;

        assertThat(driver.log()).hasSize(events);
        assertThat(bytes).isLessThan(MAX_BYTES);
    }

    @Test
    void ofAConsumerGroup() {
        List<ConsumerClient> members = IntStream.range(0, MEMBERS)
                .mapToObj(number -> new ConsumerClient(driver, "m-" + number))
                .map(member -> member.memberId.endsWith("0") ? member.matching("topic-.*") : member.subscribedTo(names))
                .toList();
        settle(() -> members.forEach(ConsumerClient::beat));

        assertThat(members).allMatch(member -> member.owned.count() == 2);
        assertCheap(() -> members.forEach(member -> member.ping().reply()));
    }

    @Test
    void ofAClassicGroup() {
        List<ClassicClient> members = IntStream.range(0, MEMBERS)
                .mapToObj(number -> new ClassicClient(driver))
                .toList();
        List<Pending<JoinGroup.Reply>> joins =
                members.stream().map(ClassicClient::join).toList();
        driver.advanceMs(6_000);
        IntStream.range(0, MEMBERS).forEach(number -> members.get(number).joined(joins.get(number)));
        members.forEach(member -> member.sync(Map.of()));

        assertCheap(() -> members.forEach(member -> member.heartbeat().reply()));
    }

    @Test
    void ofAShareGroup() {
        int[] epochs = new int[MEMBERS];
        Runnable round = () -> IntStream.range(0, MEMBERS).forEach(number -> {
            Optional<List<String>> subscription = epochs[number] == 0 ? Optional.of(List.of(names)) : Optional.empty();
            epochs[number] = driver.send(new ShareGroupHeartbeat(
                            "jobs", "m-" + number, epochs[number], Optional.empty(), CLIENT, subscription))
                    .reply()
                    .memberEpoch();
        });
        round.run();
        while (driver.effects().poll() instanceof InitializeShareState request) {
            driver.send(new ShareStateInitialized("jobs", request.topics(), Optional.empty()));
        }
        settle(round);

        assertThat(driver.send(new ShareGroupDescribe("jobs")).reply().members())
                .noneMatch(member -> member.assignment().isEmpty());
        assertCheap(round);
    }

    @Test
    void ofAStreamsGroup() {
        StreamsTopology topology = Topologies.of(Arrays.stream(names)
                .map(name -> Topologies.part(name, List.of(name), List.of(), List.of(), List.of()))
                .toArray(StreamsTopology.Subtopology[]::new));
        List<StreamsClient> members = IntStream.range(0, MEMBERS)
                .mapToObj(number -> new StreamsClient(driver, "m-" + number, "p-" + number, topology))
                .toList();
        Runnable round = () -> members.forEach(StreamsClient::heartbeat);
        settle(round);

        assertThat(members).allMatch(member -> member.tasks().active().size() == 2);
        assertCheap(round);
    }
}
