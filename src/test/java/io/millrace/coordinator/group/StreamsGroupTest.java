package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.Topologies.fixed;
import static io.millrace.coordinator.group.Topologies.flexible;
import static io.millrace.coordinator.group.Topologies.part;
import static io.millrace.coordinator.group.Topologies.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Reply;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Status;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.StatusCode;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamsGroupTest {
    private static final String GROUP = StreamsClient.GROUP;

    private final FakeTopics topics = FakeTopics.none().with("orders", 4);
    private StreamsGroupConfig rules = StreamsGroupConfig.DEFAULTS;
    private final GroupDriver driver = new GroupDriver(
            GroupSettings.DEFAULTS,
            ConsumerTimings.fixed(GroupDriver.SESSION_TIMEOUT_MS, 5_000),
            groupId -> rules,
            topics,
            new Random(1));

    private StreamsClient client(String memberId) {
        return new StreamsClient(driver, memberId, "p-" + memberId, Topologies.counting());
    }

    private void createMissing(Reply reply) {
        reply.missingTopics().forEach(topic -> topics.with(topic.name(), topic.partitions()));
    }

    /** A member that is alone, with its topics and all tasks. */
    private StreamsClient alone() {
        StreamsClient client = client("a");
        createMissing(client.heartbeat());
        settle(client);
        assertThat(client.tasks().active()).hasSize(8);
        return client;
    }

    private void settle(StreamsClient... clients) {
        for (int round = 0; round < 20; round++) {
            driver.advanceMs(500);
            for (StreamsClient client : clients) {
                client.heartbeat();
            }
        }
    }

    private StreamsGroupDescribe.Reply described() {
        return driver.send(new StreamsGroupDescribe(GROUP)).reply();
    }

    private static List<StatusCode> hindrances(Reply reply) {
        return reply.statuses().stream().map(Status::code).toList();
    }

    @Test
    void saysHowLongClassicInstancesAreInTheWay() {
        new ClassicClient(driver)
                .with(ClassicClient.protocol("stream", "orders"))
                .join();

        assertThat(client("a").send(0).refusalSentence())
                .contains("is not a streams group", "classic protocol", "session.timeout.ms");

        driver.advanceMs(ClassicClient.REBALANCE_MS + ClassicClient.SESSION_MS);
        assertThat(client("a").heartbeat().missingTopics()).isNotEmpty();
    }

    @Test
    void asksForTheTopicsOfTheApplicationAndGivesTasksOnceTheyAreThere() {
        StreamsClient client = client("a");

        Reply first = client.heartbeat();
        createMissing(first);
        Reply waits = client.heartbeat();
        driver.advanceMs(rules.initialQuietMs());
        Reply assigned = client.heartbeat();

        assertThat(hindrances(first)).containsExactly(StatusCode.MISSING_INTERNAL_TOPICS);
        assertThat(first.missingTopics())
                .extracting(InternalTopic::name, InternalTopic::partitions)
                .containsExactly(tuple("by-item", 4), tuple("counts", 4));
        assertThat(hindrances(waits)).containsExactly(StatusCode.ASSIGNMENT_DELAYED);
        assertThat(waits.heartbeatIntervalMs()).isEqualTo(100);
        assertThat(assigned.statuses()).isEmpty();
        assertThat(assigned.tasks().orElseThrow().active()).hasSize(8);
        assertThat(assigned.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(client.heartbeat().tasks()).isEmpty();
        assertThat(described().state()).isEqualTo("Stable");
    }

    @Test
    void saysWhyTheFirstTasksWereHandedOut() {
        alone();

        assertThat(driver.send(new RebalanceHistory(GROUP)).reply().rebalances())
                .flatExtracting(Rebalance::reasons)
                .containsExactly("member a joined", "all topics of the topology are available");
    }

    @Test
    void aTaskIsAtANewMemberOnlyWhenTheOldOneHasGivenItUp() {
        StreamsClient first = alone();
        StreamsClient second = client("b");

        second.heartbeat();
        driver.advanceMs(1_000);
        second.heartbeat();
        assertThat(second.tasks().active()).isEmpty();
        Reply told = first.heartbeat();
        assertThat(told.tasks().orElseThrow().active()).hasSize(4);
        second.heartbeat();
        assertThat(second.tasks().active()).isEmpty();
        first.heartbeat();
        second.heartbeat();

        assertThat(second.tasks().active())
                .hasSize(4)
                .doesNotContainAnyElementsOf(first.tasks().active());
        assertThat(described().moves())
                .filteredOn(move -> move.to().equals("b"))
                .hasSize(4)
                .allSatisfy(move -> assertThat(move.reason()).contains("from 8 to 4 active tasks"));
    }

    @Test
    void copiesAreOnOtherInstancesAndTakeOver() {
        rules = new StreamsGroupConfig(45_000, 5_000, 0, 1, 0, 0, 5_000, List.of(), 60_000, 10_000);
        StreamsClient first = alone();
        StreamsClient second = client("b");
        settle(first, second);
        Set<TaskId> copies = Set.copyOf(second.tasks().standby());

        first.leave();
        settle(second);

        assertThat(copies).isNotEmpty();
        assertThat(second.tasks().active()).hasSize(8).containsAll(copies);
        assertThat(second.tasks().standby()).isEmpty();
    }

    @Test
    void aStaticMemberIsBackWithItsTasks() {
        StreamsClient first = client("a").withInstance("i-1");
        createMissing(first.heartbeat());
        settle(first);
        StreamsClient second = client("b").withInstance("i-2");
        settle(first, second);
        int epoch = second.epoch();

        StreamsClient early =
                new StreamsClient(driver, "c", second.processId(), Topologies.counting()).withInstance("i-2");
        assertThat(early.send(0).refusal()).isEqualTo(Reason.UNRELEASED_INSTANCE_ID);
        second.send(-2).reply();
        driver.advanceMs(1_000);
        early.heartbeat();

        assertThat(early.tasks()).isEqualTo(second.tasks());
        assertThat(early.epoch()).isEqualTo(epoch);
        assertThat(second.send(epoch).refusal()).isEqualTo(Reason.FENCED_INSTANCE_ID);
    }

    @Test
    void aLostAnswerIsToldAgain() {
        StreamsClient first = alone();
        client("b").heartbeat();
        driver.advanceMs(1_000);

        first.heartbeatInVain(); // It is told to give tasks up.
        Reply again = first.heartbeat();

        assertThat(again.tasks().orElseThrow().active()).hasSize(4);
    }

    @Test
    void keepsEverythingThroughAFailover() {
        StreamsClient first = alone();
        int epoch = first.epoch();

        driver.failOver();

        assertThat(first.heartbeat().tasks()).isEmpty();
        assertThat(first.epoch()).isEqualTo(epoch);
        assertThat(described().state()).isEqualTo("Stable");
    }

    @Test
    void saysWhatIsWrongWithTheTopics() {
        topics.with("payments", 3);
        StreamsTopology joining =
                Topologies.of(together(part("0", List.of("orders", "payments"), List.of(), List.of(), List.of())));
        StreamsTopology absent = Topologies.of(part("0", List.of("nowhere"), List.of(), List.of(), List.of()));

        Reply uneven = client("a").runs(joining).heartbeat();
        driver.advanceMs(GroupDriver.SESSION_TIMEOUT_MS);
        Reply missing = client("a").runs(absent).heartbeat();

        assertThat(uneven.statuses().get(0).code()).isEqualTo(StatusCode.INCORRECTLY_PARTITIONED_TOPICS);
        assertThat(uneven.statuses().get(0).detail()).contains("{orders=4, payments=3}");
        assertThat(missing.statuses().get(0).code()).isEqualTo(StatusCode.MISSING_SOURCE_TOPICS);
        assertThat(missing.statuses().get(0).detail()).contains("nowhere");
        assertThat(described().state()).isEqualTo("NotReady");
    }

    @Test
    void saysInKafkasWordsWhichTopicOfTheApplicationDoesNotFit() {
        StreamsTopology joining = Topologies.of(
                part("0", List.of("orders"), List.of(), List.of("by-item"), List.of()),
                together(part("1", List.of("orders"), List.of(fixed("by-item", 2)), List.of(), List.of())));

        assertThat(client("a").runs(joining).heartbeat().statuses().get(0).detail())
                .isEqualTo(
                        "Number of partitions [2] of repartition topic [by-item] doesn't match number of partitions [4] of the"
                                + " source topic.");
    }

    @Test
    void anInternalTopicOfAnotherWidthIsSaidToBeWrong() {
        StreamsClient first = alone();
        topics.with("orders", 6);

        assertThat(first.heartbeat().statuses().get(0).detail())
                .contains("Existing topic by-item has different number of partitions: expected 6, found 4");
    }

    @Test
    void refusesTopologiesThatCannotWork() {
        StreamsTopology loop = Topologies.of(
                part("0", List.of(), List.of(flexible("x")), List.of("y"), List.of()),
                part("1", List.of(), List.of(flexible("y")), List.of("x"), List.of()));
        StreamsTopology counted =
                Topologies.of(part("0", List.of("orders"), List.of(), List.of(), List.of(fixed("c", 2))));
        StreamsTopology nothing = Topologies.of(part("0", List.of(), List.of(), List.of(), List.of()));

        for (StreamsTopology topology : List.of(loop, counted, nothing)) {
            assertThat(client("a").runs(topology).send(0).refusal()).isEqualTo(Reason.STREAMS_INVALID_TOPOLOGY);
        }
        assertThat(driver.log()).isEmpty();
        assertThat(driver.send(new ListGroups(Set.of(), Set.of())).reply().groups())
                .isEmpty();
    }

    @Test
    void anotherTopologyHasToWaitUntilNobodyRunsTheOldOne() {
        StreamsClient first = alone();
        StreamsTopology other = Topologies.of(part("0", List.of("orders"), List.of(), List.of(), List.of()));

        assertThat(client("b").runs(other).send(0).refusal()).isEqualTo(Reason.INVALID_REQUEST);
        first.leave();
        StreamsClient second = client("b").runs(other);
        settle(second);

        assertThat(second.tasks().active()).hasSize(4);
    }

    @Test
    void refusesStrangersAndMembersOfThePast() {
        StreamsClient first = alone();

        assertThat(client("b").send(3).refusal()).isEqualTo(Reason.UNKNOWN_MEMBER_ID);
        assertThat(first.send(first.epoch() + 1).refusal()).isEqualTo(Reason.FENCED_MEMBER_EPOCH);
        assertThat(first.send(-3).refusal()).isEqualTo(Reason.INVALID_REQUEST);
        assertThat(first.send(-2).refusal()).isEqualTo(Reason.INVALID_REQUEST);
        driver.advanceMs(GroupDriver.SESSION_TIMEOUT_MS);
        assertThat(first.send(first.epoch()).refusal()).isEqualTo(Reason.UNKNOWN_MEMBER_ID);
        assertThat(described().state()).isEqualTo("Empty");
    }

    @Test
    void anApplicationChangesItsProtocolWhileItIsStoppedAndGoesOnWhereItWas() {
        driver.send(ClassicClient.commitOf(GROUP, "", Optional.empty(), -1, "orders", 0, 42, ""))
                .reply();

        StreamsClient first = alone();
        assertThat(new ClassicClient(driver).join().refusal()).isEqualTo(Reason.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(position()).isEqualTo(42);
        first.leave();
        driver.failOver();
        assertThat(new ClassicClient(driver).join().refused()).isEmpty();
        driver.failOver();

        assertThat(position()).isEqualTo(42);
    }

    private long position() {
        return driver.send(new OffsetFetch(
                        GROUP, Optional.empty(), -1, false, Optional.of(List.of(new TopicPartition("orders", 0)))))
                .reply()
                .offsets()
                .get(0)
                .offset();
    }

    @Test
    void isListedAndDeleted() {
        StreamsClient first = alone();

        assertThat(driver.send(new ListGroups(Set.of(), Set.of("streams")))
                        .reply()
                        .groups())
                .containsExactly(new ListGroups.ListedGroup(GROUP, "streams", "Stable", "Streams"));
        assertThat(driver.send(new DeleteGroup(GROUP)).refusal()).isEqualTo(Reason.NON_EMPTY_GROUP);
        first.leave();
        driver.send(new DeleteGroup(GROUP)).reply();
        driver.failOver();

        assertThat(driver.send(new StreamsGroupDescribe(GROUP)).refusal()).isEqualTo(Reason.GROUP_ID_NOT_FOUND);
        assertThat(driver.send(new ListGroups(Set.of(), Set.of())).reply().groups())
                .isEmpty();
    }

    @Test
    void oneMemberEndsTheWholeApplication() {
        StreamsClient first = alone();
        driver.send(new StreamsGroupHeartbeat(
                        GROUP,
                        "a",
                        first.epoch(),
                        Optional.empty(),
                        Optional.empty(),
                        -1,
                        new ClientIdentity("app", "/127.0.0.1"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        0,
                        StreamsGroupHeartbeat.TaskOffsets.UNCHANGED,
                        true,
                        false))
                .reply();

        assertThat(hindrances(first.heartbeat())).containsExactly(StatusCode.SHUTDOWN_APPLICATION);
    }
}
