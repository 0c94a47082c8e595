package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.ConsumerClient.GROUP;
import static io.millrace.coordinator.group.ConsumerClient.REBALANCE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.consumer.SubscribedTopics;
import io.millrace.coordinator.group.event.AssignmentEpochs;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsumerGroupTest {
    private static final int SESSION_MS = GroupDriver.SESSION_TIMEOUT_MS;

    private final FakeTopics topics = FakeTopics.none().with("orders", 6).with("payments", 3);
    private final GroupDriver driver = new GroupDriver(GroupSettings.DEFAULTS, topics, new Random(1));
    private final ConsumerClient first = new ConsumerClient(driver, "m-1");
    private final ConsumerClient second = new ConsumerClient(driver, "m-2");

    private ConsumerGroupDescribe.Reply describe() {
        return driver.send(new ConsumerGroupDescribe(GROUP)).reply();
    }

    private void settle(ConsumerClient... clients) {
        for (int round = 0; round < 4; round++) {
            for (ConsumerClient client : clients) {
                client.beat();
            }
        }
    }

    @Test
    void givesTheFirstMemberEverythingAtOnce() {
        var reply = first.beat();

        assertThat(reply.memberEpoch()).isEqualTo(2);
        assertThat(reply.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(first.owned.count()).isEqualTo(6);
        assertThat(describe().state()).isEqualTo("Stable");
        assertThat(describe().assignorName()).isEqualTo("uniform");
    }

    @Test
    void sendsTheAssignmentAgainIfATopicWasRestoredUnderAnotherNameBetweenTwoHeartbeats() {
        first.subscribedTo("orders", "orders-before").beat();
        assertThat(first.ping().reply().assignment()).isEmpty();

        topics.restoreAs("orders", "orders-before");

        assertThat(first.ping().reply().assignment()).isPresent();
    }

    @Test
    void givesPartitionsToANewMemberOnlyWhenTheOldOneHasGivenThemUp() {
        first.beat();
        second.beat();
        assertThat(second.owned.isEmpty()).isTrue();

        first.beat();
        assertThat(first.owned.count()).isEqualTo(3);
        assertThat(second.beat().assignment()).isPresent();
        assertThat(second.owned.isEmpty()).as("not acknowledged yet").isTrue();
        first.beat();
        second.beat();

        assertThat(second.owned.count()).isEqualTo(3);
        assertThat(second.owned.intersect(first.owned).isEmpty()).isTrue();
        assertThat(describe().state()).isEqualTo("Stable");
    }

    @Test
    void keepsTheEpochOfAMemberThroughConsecutiveRevocations() {
        int epoch = first.beat().memberEpoch();
        second.beat();
        first.beat();
        new ConsumerClient(driver, "m-3").beat();

        var reply = first.beat();

        assertThat(first.owned.count()).isEqualTo(2);
        assertThat(reply.memberEpoch()).isEqualTo(epoch);
    }

    @Test
    void revokesAnUnsubscribedTopicDuringAnEarlierRevocation() {
        first.beat();
        second.beat();
        first.heartbeat();

        first.subscribedTo("payments").beat();

        assertThat(first.owned.isEmpty()).isTrue();
    }

    @Test
    void aPartitionThatIsRevokedAndAssignedAgainGetsANewAssignmentEpoch() {
        first.beat();
        CurrentAssignment revoking = CurrentAssignment.NEW
                .to(2, ReconciliationState.STABLE, first.owned, PartitionSet.EMPTY)
                .to(2, ReconciliationState.UNREVOKED_PARTITIONS, PartitionSet.EMPTY, first.owned);

        CurrentAssignment again = revoking.to(4, ReconciliationState.STABLE, first.owned, PartitionSet.EMPTY);

        assertThat(again.since()).isEqualTo(AssignmentEpochs.since(4, first.owned));
    }

    @Test
    void doesNotRebalanceForAMemberWithoutTopics() {
        int epoch = first.beat().memberEpoch();

        assertThat(second.subscribedTo().beat().memberEpoch()).isEqualTo(epoch);
        assertThat(describe().state()).isEqualTo("Stable");
    }

    /** As Kafka 4.3.1 does (KAFKA-20431). */
    @Test
    void showsPartitionsAtTheirOldMemberUntilItHasGivenThemUp() {
        first.beat();
        second.beat();
        first.beat();

        assertThat(first.owned.count()).as("told to give up half").isEqualTo(3);
        assertThat(partitionsOf("m-1")).hasSize(6);
        first.beat();
        assertThat(partitionsOf("m-1")).hasSize(3);
    }

    private List<Integer> partitionsOf(String memberId) {
        return describe().members().stream()
                .filter(member -> member.memberId().equals(memberId))
                .flatMap(member -> member.assignment().stream())
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    @Test
    void saysNothingAboutTheAssignmentWhenNothingChanges() {
        first.beat();

        assertThat(first.ping().reply().assignment()).isEmpty();
    }

    @Test
    void aGroupMayHaveTimingsOfItsOwn() {
        ConsumerTimings hasty = ConsumerTimings.fixed(9_000, 3_000);
        GroupDriver own = new GroupDriver(GroupSettings.DEFAULTS, hasty, topics, new Random(1));
        ConsumerClient member = new ConsumerClient(own, "m-1");

        assertThat(member.beat().heartbeatIntervalMs()).isEqualTo(3_000);
        own.advanceMs(9_000);

        assertThat(member.ping().refusal()).isEqualTo(Reason.UNKNOWN_MEMBER_ID);
    }

    @Test
    void whoJoinsSoonAfterAnAssignmentWaitsForTheNextOne() {
        ConsumerTimings patient = ConsumerTimings.fixed(SESSION_MS, 5_000, 1_000);
        GroupDriver own = new GroupDriver(GroupSettings.DEFAULTS, patient, topics, new Random(1));
        ConsumerClient early = new ConsumerClient(own, "m-1");
        ConsumerClient late = new ConsumerClient(own, "m-2");
        early.beat();
        own.advanceMs(999);
        late.beat();
        int tooSoon = late.owned.count();

        own.advanceMs(1);
        settle(early, late);

        assertThat(early.owned.count() + tooSoon).isEqualTo(3);
        assertThat(tooSoon).isZero();
        assertThat(late.owned.count()).isEqualTo(3);
    }

    @Test
    void fencesAMemberThatDoesNotGiveUpPartitionsInTime() {
        first.beat();
        second.beat();
        first.ping();

        for (int passed = 0; passed < REBALANCE_MS; passed += 10_000) {
            driver.advanceMs(10_000);
            first.ping();
            second.beat();
        }

        assertThat(first.ping().refusal()).isEqualTo(Reason.UNKNOWN_MEMBER_ID);
        second.beat();
        assertThat(second.owned.count()).isEqualTo(6);
    }

    @Test
    void removesASilentMemberAndSaysSo() {
        first.beat();
        second.beat();
        settle(first, second);
        driver.advanceMs(SESSION_MS - 1);
        second.beat();
        driver.advanceMs(1);

        second.beat();

        assertThat(second.owned.count()).isEqualTo(6);
        var rebalances = driver.send(new RebalanceHistory(GROUP)).reply().rebalances();
        assertThat(rebalances.get(rebalances.size() - 1).reasons().get(0))
                .contains("m-1")
                .contains("no heartbeat");
    }

    @Test
    void emptyGroupHasNoOutdatedAssignment() {
        first.subscribedTo("orders").beat();

        first.leave(-1);

        assertThat(describe().assignmentEpoch()).isEqualTo(describe().groupEpoch());
    }

    /** A Java client whose polls are too far apart leaves, and comes back with its next poll under the same id. */
    @Test
    void knowsAMemberThatPollsTooSeldom() {
        ConsumerClient slow = new ConsumerClient(driver, "m-1");
        stayForAPollInterval(slow);
        slow.leave(-1);
        slow.forgetEverything();

        slow.beat();

        assertThat(driver.send(new RebalanceHistory(GROUP)).reply().rebalances())
                .last()
                .satisfies(rebalance ->
                        assertThat(rebalance.failureReason().orElseThrow()).contains("max.poll.interval.ms"));
    }

    private void stayForAPollInterval(ConsumerClient member) {
        for (int ms = 0; ms < ConsumerClient.REBALANCE_MS; ms += 5_000) {
            member.beat();
            driver.advanceMs(5_000);
        }
    }

    @Test
    void subscribingAgainIsNoFailure() {
        first.beat();
        first.leave(-1);
        first.forgetEverything();
        stayForAPollInterval(first);
        first.epoch = -1;
        first.subscribedTo().beat();
        first.forgetEverything();

        first.subscribedTo("orders").beat();

        assertThat(driver.send(new RebalanceHistory(GROUP)).reply().rebalances())
                .isNotEmpty()
                .allMatch(rebalance -> rebalance.failureReason().isEmpty());
    }

    @Test
    void fencesMembersOfAnotherEpoch() {
        first.beat();
        first.epoch = 9;

        assertThat(first.heartbeat().refusal()).isEqualTo(Reason.FENCED_MEMBER_EPOCH);
        second.epoch = 1;
        assertThat(second.ping().refusal()).isEqualTo(Reason.UNKNOWN_MEMBER_ID);
    }

    @Test
    void acceptsTheEpochBeforeWhenAnAnswerGotLost() {
        first.beat();
        topics.with("orders", 8);
        int before = first.epoch;
        first.heartbeat();

        first.epoch = before;
        var again = first.heartbeat();

        assertThat(again.reply().memberEpoch()).isEqualTo(before + 1);
    }

    @Test
    void noticesNewPartitions() {
        first.beat();
        topics.with("orders", 8);

        first.beat();

        assertThat(first.owned.count()).isEqualTo(8);
        assertThat(first.epoch).isEqualTo(3);
    }

    @Test
    void followsARegularExpressionToNewTopics() {
        first.matching("(orders|pay.*)").beat();
        assertThat(first.owned.count()).isEqualTo(9);
        topics.with("paybacks", 1);

        driver.advanceMs(SubscribedTopics.MATCH_CACHE_TTL_MS);
        first.beat();

        assertThat(first.owned.count()).isEqualTo(10);
    }

    @Test
    void refusesHeartbeatsThatMakeNoSense() {
        var badRegex = first.matching("(").heartbeat();
        var badAssignor = second.assignedBy("lucky").heartbeat();
        var leftTwice = second.leave(-2);
        var unknown = second.leave(-1);

        assertThat(badRegex.refusal()).isEqualTo(Reason.INVALID_REGULAR_EXPRESSION);
        assertThat(badAssignor.refusal()).isEqualTo(Reason.UNSUPPORTED_ASSIGNOR);
        assertThat(leftTwice.refusal()).isEqualTo(Reason.INVALID_REQUEST);
        assertThat(unknown.refusal()).isEqualTo(Reason.GROUP_ID_NOT_FOUND);
        assertThat(driver.log()).isEmpty();
    }

    @Test
    void keepsTheAssignmentForAStaticMemberThatComesBack() {
        ConsumerClient instance = new ConsumerClient(driver, "m-1", Optional.of("i-1"));
        instance.beat();
        settle(instance, second);
        int epoch = describe().groupEpoch();
        var had = instance.owned;
        var tooEarly = new ConsumerClient(driver, "m-9", Optional.of("i-1")).heartbeat();
        instance.leave(CurrentAssignment.AWAY);

        ConsumerClient restarted = new ConsumerClient(driver, "m-3", Optional.of("i-1"));
        restarted.beat();

        assertThat(tooEarly.refusal()).isEqualTo(Reason.UNRELEASED_INSTANCE_ID);
        assertThat(restarted.owned).isEqualTo(had);
        assertThat(describe().groupEpoch()).isEqualTo(epoch);
        assertThat(instance.ping().refusal()).isEqualTo(Reason.FENCED_INSTANCE_ID);
    }

    @Test
    void assignsTheAddedTopicToAStaticMemberThatRestartsWithIt() {
        ConsumerClient instance = new ConsumerClient(driver, "m-1", Optional.of("i-1"));
        settle(instance, second);
        instance.leave(CurrentAssignment.AWAY);
        ConsumerClient restarted =
                new ConsumerClient(driver, "m-3", Optional.of("i-1")).subscribedTo("orders", "payments");

        settle(restarted, second);

        assertThat(restarted
                        .owned
                        .byTopic()
                        .get(topics.byName("payments").orElseThrow().id()))
                .containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void goesOnAfterAFailover() {
        settle(first, second);
        var before = describe();

        driver.failOver();

        assertThat(describe()).isEqualTo(before);
        assertThat(first.ping().reply().memberEpoch()).isEqualTo(first.epoch);
        driver.advanceMs(SESSION_MS);
        assertThat(describe().state()).isEqualTo("Empty");
    }

    @Test
    void letsOnlyMembersCommit() {
        first.beat();

        assertThat(commit(first, 0, first.epoch)).isEmpty();
        assertThat(commit(first, 0, first.epoch - 1)).contains(Reason.STALE_MEMBER_EPOCH);
        assertThat(send("stranger", 0, 1).refusal()).isEqualTo(Reason.UNKNOWN_MEMBER_ID);
        assertThat(send(first.memberId, 0, first.epoch + 1).refusal()).isEqualTo(Reason.STALE_MEMBER_EPOCH);
    }

    @Test
    void takesCommitsOfAnEpochBeforeForPartitionsThatWereHeldSinceThen() {
        first.beat();
        int before = first.epoch;
        settle(first, second);
        int kept = first.owned.byTopic().values().iterator().next().first();
        int moved = second.owned.byTopic().values().iterator().next().first();
        assertThat(first.epoch).isGreaterThan(before);

        for (String where : List.of("here", "after a failover")) {
            assertThat(commit(first, kept, before)).as(where).isEmpty();
            assertThat(commit(first, moved, before)).as(where).contains(Reason.STALE_MEMBER_EPOCH);
            assertThat(commit(second, moved, before)).as(where).contains(Reason.STALE_MEMBER_EPOCH);
            driver.failOver();
        }
    }

    /** Why one position of a member was not taken. */
    private Optional<Reason> commit(ConsumerClient member, int partition, int epoch) {
        return send(member.memberId, partition, epoch)
                .reply()
                .partitions()
                .get(0)
                .error()
                .map(OperationError::reason);
    }

    private Pending<OffsetCommit.Reply> send(String memberId, int partition, int epoch) {
        TopicId orders = topics.byName("orders").orElseThrow().id();
        var position = new OffsetCommit.PartitionOffset(orders, new TopicPartition("orders", partition), 5, -1, "");
        return driver.send(
                new OffsetCommit(GROUP, memberId, Optional.empty(), epoch, Optional.empty(), true, List.of(position)));
    }

    @Test
    void takesOverAnEmptyClassicGroupWithItsOffsets() {
        driver.send(ClassicClient.commitOf(GROUP, "", Optional.empty(), -1, "orders", 0, 5, ""));

        first.beat();

        driver.failOver();
        assertThat(driver.send(new ListGroups(Set.of(), Set.of("consumer")))
                        .reply()
                        .groups())
                .containsExactly(new ListGroups.ListedGroup(GROUP, "consumer", "Stable", "Consumer"));
        assertThat(driver.machine().groups().offsets().ofGroup(GROUP)).hasSize(1);
    }

    @Test
    void givesAnEmptyConsumerGroupToAClassicMember() {
        first.beat();
        first.leave(-1);

        var join = new ClassicClient(driver);
        var pending = join.join();
        driver.advanceMs(3_000);
        join.joined(pending);
        join.sync(Map.of());

        driver.failOver();
        assertThat(driver.send(new DescribeGroup(GROUP)).reply().state()).isEqualTo("Stable");
        assertThat(driver.machine().groups().consumer(GROUP)).isEmpty();
    }

    @Test
    void dividesByRangeWhenMembersAskForIt() {
        first.assignedBy("range").subscribedTo("orders", "payments");
        second.assignedBy("range").subscribedTo("orders", "payments");

        settle(first, second);

        assertThat(first.owned.byTopic().values()).extracting(Object::toString).containsExactly("[0, 1, 2]", "[0, 1]");
        assertThat(second.owned.byTopic().values()).extracting(Object::toString).containsExactly("[3, 4, 5]", "[2]");
    }
}
