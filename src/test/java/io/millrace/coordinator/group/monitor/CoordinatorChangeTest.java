package io.millrace.coordinator.group.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new coordinator, or a missing leader, neither ends nor raises an alert. */
class CoordinatorChangeTest {
    private final SimulatedGroup group = new SimulatedGroup(new Random(1));

    private GroupAlert raise(Kind kind) {
        group.run(60);
        switch (kind) {
            case NO_OWNER -> group.running = false;
            case FALLING_BEHIND -> group.capacity = 150;
            default -> group.hung = true;
        }
        if (kind == Kind.DATA_LOSS) {
            group.retentionMs = Optional.of(600_000L);
        }
        group.run(300);
        return group.raised.stream()
                .filter(alert -> alert.kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    private void assertKeepsFiring(GroupAlert alert, int seconds) {
        for (int elapsed = 0; elapsed < seconds; elapsed += 6) {
            group.run(6);
            assertThat(group.keepsFiring(alert)).as("after %s s", elapsed).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LAG", "NO_OWNER", "DATA_LOSS", "STANDSTILL", "FALLING_BEHIND"})
    void keepsAnAlertUntilTheGroupRecovers(Kind kind) {
        GroupAlert alert = raise(kind);

        group.moveCoordinator();
        assertKeepsFiring(alert, 300);
        group.leaderAvailable = false;
        assertKeepsFiring(alert, 300);
        group.leaderAvailable = true;
        assertKeepsFiring(alert, 300);

        group.moveCoordinator();
        group.running = true;
        group.hung = false;
        group.capacity = 1e6;
        group.run(60);
        assertThat(group.keepsFiring(alert)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_OWNER", "STANDSTILL"})
    void keepsTheAlertOfAQueueWhoseJobsHaveFailed(Kind kind) {
        StartOffset failing = new StartOffset.Shared(0, 0, 0, Optional.empty(), Optional.empty(), 0, 4, false);
        group.shared = true;
        group.running = kind == Kind.STANDSTILL;
        group.hung = true;
        group.start = failing;
        group.run(900);
        assertThat(group.raised).extracting(GroupAlert::kind).contains(kind);

        group.moveCoordinator();
        group.start = failing;

        assertKeepsFiring(new GroupAlert(kind, "app", "", 0), 900);
    }

    @Test
    void aDataLossCountsAllPartitions() {
        group.produceRate = second -> 0;
        group.produce(100);
        group.run(60);
        group.hung = true;
        group.produce(1_000);
        group.logStartOffset = 600;

        group.run(60);

        assertThat(HealthMessages.explain(group.latest()))
                .contains("has lost 1,500 records from orders-0, orders-1, orders-2", "1,500 retained records");
    }

    @Test
    void aPartitionThatIsNeverCommittedDoesNotKeepAnAlertForever() {
        group.produceRate = second -> 0;
        group.stuckPartition = 2;
        group.produce(100);
        group.run(60);
        group.moveCoordinator();
        group.running = false;
        group.produceFirst(0, 200);
        group.run(300);
        GroupAlert stopped = new GroupAlert(Kind.NO_OWNER, "app", "", 0);
        assertThat(group.raised).extracting(GroupAlert::kind).contains(Kind.NO_OWNER);

        group.running = true;
        group.run(120);

        assertThat(group.keepsFiring(stopped)).isFalse();
    }

    @Test
    void keepsAPoisonMessageWhileTheGroupMakesNoProgress() {
        GroupAlert poison = new GroupAlert(Kind.POISON, "app", "", 0);
        raise(Kind.STANDSTILL);

        group.moveCoordinator();

        assertKeepsFiring(poison, 300);
        group.hung = false;
        group.run(60);
        assertThat(group.keepsFiring(poison)).isFalse();
    }

    @Test
    void keepsTheRebalancesOfAnEarlierCoordinatorForAnHour() {
        GroupAlert rebalances = new GroupAlert(Kind.REBALANCES, "app", "", 0);

        assertKeepsFiring(rebalances, 3_500);

        group.run(200);
        assertThat(group.keepsFiring(rebalances)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void raisesNoAlertForAGroupThatCommitsRarely(boolean selfAssigned) {
        group.selfAssigned = selfAssigned;
        group.produceRate = second -> 1;
        group.commitIntervalMs = 300_000;
        group.run(1_220);

        for (int move = 0; move < 5; move++) {
            group.moveCoordinator();
            group.run(700);
            assertThat(group.raised).isEmpty();
        }

        group.hung = true;
        group.run(1_000);
        assertThat(group.raised).isNotEmpty();
    }
}
