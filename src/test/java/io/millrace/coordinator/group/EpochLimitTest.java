package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.ClassicClient.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.event.ClassicGroupSnapshot;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.event.StreamsGroupEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A group whose epoch reaches 2^31 - 1 keeps rebalancing, and its members keep their partitions. */
class EpochLimitTest {
    private static final int LAST = Integer.MAX_VALUE;

    private final FakeTopics topics = FakeTopics.none().with("orders", 4);
    private final GroupDriver driver = new GroupDriver(GroupSettings.DEFAULTS, topics, new Random(1));

    private void load(GroupEvent event) {
        driver.log().add(event);
        driver.failOver();
    }

    @Test
    void aClassicGroupContinuesWithAPositiveGeneration() {
        load(new GroupEvent.ClassicGroupStored(
                GROUP, new ClassicGroupSnapshot("consumer", LAST, Optional.empty(), Optional.empty(), 0, List.of())));
        ClassicClient member = new ClassicClient(driver);

        var join = member.join();
        driver.advanceMs(6_000);

        assertThat(member.joined(join).generationId()).isEqualTo(2);
        member.sync(Map.of());
        assertThat(member.commit("orders", 0, 5).refused()).isEmpty();
    }

    @Test
    void aConsumerGroupRebalancesAndAcceptsACommitOfTheLastEpoch() {
        load(new ConsumerGroupEvent.GroupEpoch(ConsumerClient.GROUP, LAST - 1, 0));
        ConsumerClient first = new ConsumerClient(driver, "m-1");
        ConsumerClient second = new ConsumerClient(driver, "m-2");
        assertThat(first.beat().memberEpoch()).isEqualTo(LAST);

        for (int round = 0; round < 4; round++) {
            second.beat();
            first.beat();
        }

        assertThat(List.of(first.epoch, second.epoch)).containsOnly(2);
        assertThat(List.of(first.owned.count(), second.owned.count())).containsOnly(2);
        assertThat(acceptsCommitOfLastEpoch(first)).isTrue();
        assertThat(acceptsCommitOfLastEpoch(second))
                .as("for a partition that was assigned later")
                .isFalse();
    }

    private boolean acceptsCommitOfLastEpoch(ConsumerClient member) {
        var partition = new TopicPartition(
                "orders", member.owned.byTopic().values().iterator().next().first());
        var offset = new OffsetCommit.PartitionOffset(
                topics.byName("orders").orElseThrow().id(), partition, 5, -1, "");
        return driver.send(new OffsetCommit(
                        ConsumerClient.GROUP,
                        member.memberId,
                        Optional.empty(),
                        LAST,
                        Optional.empty(),
                        true,
                        List.of(offset)))
                .reply()
                .partitions()
                .get(0)
                .error()
                .isEmpty();
    }

    @Test
    void aShareGroupGivesANewMemberAPositiveEpoch() {
        load(new ShareGroupEvent.GroupEpoch("jobs", LAST, 0));
        load(new ShareGroupEvent.TargetEpoch("jobs", LAST, 0));
        driver.advanceMs(2_000);

        var reply = driver.send(new ShareGroupHeartbeat(
                        "jobs",
                        "m-1",
                        0,
                        Optional.empty(),
                        new ClientIdentity("app", "/127.0.0.1"),
                        Optional.of(List.of("absent"))))
                .reply();

        assertThat(reply.memberEpoch()).isEqualTo(2);
    }

    @Test
    void aStreamsGroupAssignsItsTasks() {
        load(new StreamsGroupEvent.GroupEpoch(StreamsClient.GROUP, LAST - 1, 0, -1, new TreeMap<>(), -1, -1));
        load(new StreamsGroupEvent.TargetEpoch(StreamsClient.GROUP, LAST - 1, 0));
        StreamsClient member = new StreamsClient(driver, "a", "p-a", Topologies.counting());

        member.heartbeat().missingTopics().forEach(topic -> topics.with(topic.name(), topic.partitions()));
        for (int round = 0; round < 20; round++) {
            driver.advanceMs(500);
            member.heartbeat();
        }

        assertThat(member.epoch()).isBetween(2, 10);
        assertThat(member.tasks().active()).hasSize(8);
    }
}
