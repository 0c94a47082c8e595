package io.millrace.coordinator.group.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.testkit.Seeds;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** Each kind of consumer gets its status within two minutes, at the default thresholds and with random timing. */
class HealthEvaluatorTest {
    private static final int SEEDS = 10;

    /** The first repetitions use rare timings, in which a commit almost coincides with a check or a stall. */
    private static final int[] RARE_SEEDS = {15, 18, 89, 204, 258};

    private SimulatedGroup group = new SimulatedGroup(new Random(0));

    @BeforeEach
    void seed(RepetitionInfo repetition) {
        int number = repetition.getCurrentRepetition();
        int seed = number <= RARE_SEEDS.length ? RARE_SEEDS[number - 1] : number;
        group = new SimulatedGroup(Seeds.random("HealthEvaluatorTest", seed));
    }

    @RepeatedTest(SEEDS)
    void highRateAndShortRetentionRaiseNothing() {
        group.produceRate = second -> 50_000;
        group.fetchRecords = 1e4;
        group.retentionMs = Optional.of(60_000L);

        assertThat(group.run(600)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void burstsThatAreConsumedRaiseNothing() {
        group.produceRate = second -> second % 200 < 20 ? 1_000 : 10;
        group.capacity = 500;

        assertThat(group.run(790)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void rareRecordsRaiseNothing() {
        group.produceRate = second -> second % 300 == 0 ? 1 : 0;

        assertThat(group.run(1000)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void selfAssignedConsumerThatCommitsEveryMinuteRaisesNothing() {
        group.selfAssigned = true;
        group.commitIntervalMs = 60_000;

        assertThat(group.run(900)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void learnsALongCommitInterval() {
        group.selfAssigned = true;
        group.commitIntervalMs = 300_000;
        group.run(400);
        group.raised.clear();

        assertThat(group.run(1500)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void idleConsumerThatStartedAtTheEndHasNoLag() {
        group.produce(50_000);
        group.produceRate = second -> 0;
        group.capacity = 0;
        group.start = new StartOffset.Reset(TopicId.ZERO, 50_000, "m-1");

        assertThat(group.run(300)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void consumerWithAnUnknownStartIsStalledOnlyByNewRecords() {
        group.produce(50_000);
        group.produceRate = second -> 0;
        group.capacity = 0;
        group.start = StartOffset.Missing.NOT_OBSERVED;

        assertThat(group.run(300)).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(group.raised).isEmpty();
        group.produce(1);
        assertThat(group.run(105)).isEqualTo(HealthStatus.STALLED);
        assertThat(group.latest().lagMs()).isPositive();
    }

    @RepeatedTest(SEEDS)
    void groupIsStillStoppedInAnUncommittedPartitionAfterARestart() {
        group.produceRate = second -> 0;
        group.produce(10);
        group.stuckPartition = 1;
        group.run(30);
        group.running = false;
        group.restartBroker();

        assertThat(group.run(75)).isEqualTo(HealthStatus.STOPPED);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactly(Kind.NO_OWNER);
    }

    @RepeatedTest(SEEDS)
    void emptyGroupWithLagIsUnknownAfterARestart() {
        group.run(30);
        group.running = false;
        group.run(5);
        group.restartBroker();

        assertThat(group.run(15)).isEqualTo(HealthStatus.UNKNOWN);
    }

    @RepeatedTest(SEEDS)
    void groupIsStillStalledInAnUncommittedPartitionAfterARestart() {
        group.produceRate = second -> 0;
        group.produceFirst(0, 10);
        group.run(30);
        group.hung = true;
        group.produceFirst(1, 10);
        group.restartBroker();

        assertThat(group.run(105)).isEqualTo(HealthStatus.STALLED);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactly(Kind.STANDSTILL);
    }

    @RepeatedTest(SEEDS)
    void recordsThatAMemberMayHaveSkippedRaiseNothingAfterARestart() {
        group.produceRate = second -> 0;
        group.produce(10);
        group.stuckPartition = 1;
        group.run(30);
        group.restartBroker();

        assertThat(group.run(300)).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(1)
    void isUnknownToAUserWhoMayDescribeNoneOfItsTopics() {
        assertThat(group.run(60)).isEqualTo(HealthStatus.KEEPING_UP);
        GroupLag hidden = group.latest().filterTopics(topic -> false);

        assertThat(hidden.health()).isEqualTo(Health.UNKNOWN);
        assertThat(HealthMessages.explain(hidden)).endsWith("not authorized to describe any of its topics.");
        assertThat(GroupSummary.of(group.latest()).health(topic -> false)).isEqualTo(Health.UNKNOWN);
    }

    @RepeatedTest(SEEDS)
    void consumerThatNeverCommitsItsBacklogIsStalled() {
        group.produce(10);
        group.produceRate = second -> 0;
        group.capacity = 0;

        assertThat(group.run(105)).isEqualTo(HealthStatus.STALLED);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactlyInAnyOrder(Kind.STANDSTILL);
    }

    @RepeatedTest(SEEDS)
    void estimatesTheTimeToCatchUpOnePartitionAtATime() {
        group.produce(100_000);
        group.capacity = 600;
        group.fetchRecords = 50_000;

        assertThat(group.run(120)).isEqualTo(HealthStatus.CATCHING_UP);
        assertThat(group.latest().health().catchUpMs().orElseThrow()).isBetween(820_000L, 950_000L);
        assertThat(group.run(1200)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void slowConsumerFallsBehindAndRecovers() {
        group.capacity = 240;

        assertThat(group.run(120)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactlyInAnyOrder(Kind.FALLING_BEHIND);
        group.capacity = 330;
        assertThat(group.run(120)).isEqualTo(HealthStatus.CATCHING_UP);
    }

    @RepeatedTest(SEEDS)
    void slowConsumerWithLargeFetchesIsNotStalled() {
        group.capacity = 60;
        group.fetchRecords = 10_000;

        assertThat(group.run(120)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.run(900)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactlyInAnyOrder(Kind.FALLING_BEHIND, Kind.LAG);
    }

    @RepeatedTest(SEEDS)
    void burstsThatAccumulateFallBehind() {
        group.produceRate = second -> second % 20 == 0 ? 2_000 : 0;
        group.capacity = 150;

        assertThat(group.run(120)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.run(600)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactlyInAnyOrder(Kind.FALLING_BEHIND, Kind.LAG);
    }

    @RepeatedTest(SEEDS)
    void constantLagOf75MinutesIsNotHealthy() {
        group.produce(75 * 60 * 100);
        group.capacity = 300;

        assertThat(group.run(120)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.run(600)).isEqualTo(HealthStatus.FALLING_BEHIND);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactlyInAnyOrder(Kind.FALLING_BEHIND, Kind.LAG);
    }

    @RepeatedTest(SEEDS)
    void oneStuckPartitionStallsTheGroup() {
        group.produceRate = second -> 10;
        group.run(30);
        group.stuckPartition = 1;

        assertThat(group.run(110)).isEqualTo(HealthStatus.STALLED);
        assertThat(group.latest().partitions())
                .extracting(each -> each.health().status())
                .containsExactly(HealthStatus.KEEPING_UP, HealthStatus.STALLED, HealthStatus.KEEPING_UP);
        assertThat(group.raised)
                .singleElement()
                .satisfies(alert -> assertThat(alert.message()).contains("orders-1", "worker at 127.0.0.1"));
        assertThat(HealthMessages.explain(group.latest().filterTopics(topic -> false)))
                .doesNotContain("orders", "stalled");
    }

    @RepeatedTest(SEEDS)
    void stuckPartitionIsFoundWhileTheOthersTrailByAFewSeconds() {
        group.produceRate = second -> 10;
        group.trailingSeconds = 8;
        group.run(300);
        assertThat(group.raised).isEmpty();
        group.stuckPartition = 1;

        assertThat(group.run(110)).isEqualTo(HealthStatus.STALLED);
        assertThat(group.latest().partitions())
                .extracting(each -> each.health().status().isUnhealthy())
                .containsExactly(false, true, false);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactly(Kind.STANDSTILL);
    }

    @RepeatedTest(SEEDS)
    void consumerThatTrailsAFluctuatingProducerRaisesNothing() {
        group.produceRate = second -> 100 + 80 * Math.sin(second / 60.0);
        group.trailingSeconds = 8;

        assertThat(group.run(900)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void selfAssignedConsumerCanStallAndStop() {
        group.selfAssigned = true;
        group.run(30);
        group.stuckPartition = 1;

        assertThat(group.run(110)).isEqualTo(HealthStatus.STALLED);
        group.running = false;
        assertThat(group.run(110)).isEqualTo(HealthStatus.STOPPED);
    }

    @RepeatedTest(SEEDS)
    void stoppedConsumerGetsTimeToStartAgain() {
        group.produceRate = second -> 10;
        group.run(30);
        group.running = false;

        assertThat(group.run(120)).isEqualTo(HealthStatus.STOPPED);
        group.running = true;
        group.capacity = 0;
        group.run(60);
        assertThat(group.raised).extracting(GroupAlert::kind).containsExactlyInAnyOrder(Kind.NO_OWNER);
    }

    @RepeatedTest(SEEDS)
    void stalledConsumerIsAboutToLoseRecords() {
        group.produceRate = second -> 10;
        group.retentionMs = Optional.of(600_000L);
        group.capacity = 0;

        assertThat(group.run(110)).isEqualTo(HealthStatus.LOSING_RECORDS);
        assertThat(group.raised)
                .extracting(GroupAlert::kind)
                .containsExactlyInAnyOrder(Kind.STANDSTILL, Kind.DATA_LOSS);
    }

    @RepeatedTest(SEEDS)
    void namesTheRecordsThatAnOpenTransactionHoldsBack() {
        group.run(30);
        group.produceRate = second -> 0;
        group.unstableRecords = 20;

        assertThat(group.run(300)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(HealthMessages.explain(group.latest()))
                .endsWith("Open transactions hold back 60 records in orders-0, orders-1, orders-2.");
    }

    @RepeatedTest(SEEDS)
    void blamesNoArbitraryMemberOfAShareGroup() {
        group.shared = true;
        group.capacity = 0;

        assertThat(group.run(110)).isEqualTo(HealthStatus.STALLED);
        assertThat(HealthMessages.explain(group.latest()))
                .contains("offset 0 of orders-")
                .doesNotContain("worker", "restart");
    }

    private void delayRecords(int delayed, int waiting, Optional<String> bound) {
        group.shared = true;
        group.hung = true;
        group.produceRate = second -> 0;
        group.produce(delayed + waiting);
        group.start = new StartOffset.Shared(0, 0, delayed, Optional.empty(), bound, 0, 0, false);
    }

    @RepeatedTest(SEEDS)
    void aJobWhoseLockIsBeingExtendedIsNotStalled() {
        delayRecords(0, 1, Optional.empty());
        group.start = new StartOffset.Shared(0, 0, 0, Optional.empty(), Optional.empty(), 0, 0, true);

        assertThat(group.run(600)).isNotEqualTo(HealthStatus.STALLED);
        assertThat(group.raised).isEmpty();

        group.start = new StartOffset.Shared(0, 0);
        assertThat(group.run(600)).isEqualTo(HealthStatus.STALLED);
    }

    @RepeatedTest(SEEDS)
    void delayedRecordsRaiseNoAlert() {
        delayRecords(1_000_000, 0, Optional.empty());

        assertThat(group.run(600)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(HealthMessages.explain(group.latest())).contains("3,000,000 delayed records");
        assertThat(group.raised).isEmpty();
    }

    @RepeatedTest(SEEDS)
    void isStalledByRecordsThatWaitBesideDelayedOnes() {
        delayRecords(1_000, 1, Optional.of("A bound is reached."));

        assertThat(group.run(110)).isEqualTo(HealthStatus.STALLED);
        assertThat(HealthMessages.explain(group.latest())).containsOnlyOnce("A bound is reached.");
    }

    @RepeatedTest(SEEDS)
    void isUnknownWithoutALeader() {
        group.run(30);
        group.leaderAvailable = false;

        assertThat(group.run(300)).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(group.raised).isEmpty();
    }

    private HealthStatus finishJobs(long done, long failed) {
        group.start = new StartOffset.Shared(0, 0, 0, Optional.empty(), Optional.empty(), done, failed, false);
        return group.run(600);
    }

    @RepeatedTest(SEEDS)
    void isFailingWhileMostOfTheLatestJobsHaveFailed() {
        delayRecords(0, 0, Optional.empty());

        assertThat(finishJobs(1_000_000, 5_000)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(finishJobs(1_000_000, 5_060)).isEqualTo(HealthStatus.FAILING);
        assertThat(finishJobs(1_000_030, 5_060)).isEqualTo(HealthStatus.KEEPING_UP);
        assertThat(finishJobs(1_000_030, 6_000)).isEqualTo(HealthStatus.FAILING);
        assertThat(finishJobs(1_000_030, 5_060)).as("after a redrive").isEqualTo(HealthStatus.KEEPING_UP);
    }
}
