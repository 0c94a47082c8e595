package io.millrace.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.health.DemotionPolicy.Verdict;
import io.millrace.metadata.Demotion.Cause;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemotionPolicyTest {
    private HealthCluster cluster = new HealthCluster(3);

    @ParameterizedTest
    @ValueSource(ints = {3, 12})
    void demotesTheOnlyBrokerWithASlowDisk(int size) {
        cluster = new HealthCluster(size);
        cluster.fsyncMs = broker -> broker == 1 ? 500 : 2;
        assertThat(cluster.runFor(2_500)).isEmpty();

        List<Verdict> verdicts = cluster.runFor(1_500);

        assertAll(verdicts, 1, Cause.SLOW_DISK);
        assertThat(verdicts.get(0).demotion().evidence()).contains("/data1", "500 ms", "2 ms");
    }

    @Test
    void demotesAHungDiskSooner() {
        cluster.fsyncMs = broker -> broker == 3 ? Long.MAX_VALUE : 2;

        assertAll(cluster.runFor(2_500), 3, Cause.SLOW_DISK);
    }

    @ParameterizedTest
    @ValueSource(longs = {150, 500, 5_000, Long.MAX_VALUE})
    void demotesNobodyWhenSeveralDisksAreSlowOrRecoverTogether(long ms) {
        cluster.fsyncMs = broker -> ms;
        assertThat(cluster.runFor(30_000)).isEmpty();
        cluster.fsyncMs = broker -> broker == 1 ? 2 : ms;
        assertThat(cluster.runFor(30_000)).isEmpty();
        cluster.fsyncMs = broker -> 2;
        assertThat(cluster.runFor(30_000)).isEmpty();
    }

    @Test
    void demotesABrokerWhoseWriteHangsWhileItsFsyncsReturn() {
        cluster.hungWrites = Set.of(3);

        assertThat(cluster.runFor(1_750)).isEmpty();
        assertAll(cluster.runFor(750), 3, Cause.SLOW_DISK);
    }

    @Test
    void demotesNobodyWhenWritesHangOnSeveralBrokers() {
        cluster.hungWrites = Set.of(2, 3);

        assertThat(cluster.runFor(30_000)).isEmpty();
        assertThat(cluster.expecting()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow fsync", "hung fsync", "hung write", "broken link"})
    void aBrokerExpectsItsDemotionWellBeforeTheVerdict(String fault) {
        switch (fault) {
            case "slow fsync" -> cluster.fsyncMs = broker -> broker == 2 ? 150 : 2;
            case "hung fsync" -> cluster.fsyncMs = broker -> broker == 2 ? Long.MAX_VALUE : 2;
            case "hung write" -> cluster.hungWrites = Set.of(2);
            default -> cluster.cut = (one, other) -> one == 1 && other == 2;
        }
        cluster.runFor(750);
        assertThat(cluster.expecting()).as("after a short stall").isEmpty();

        long warnedMs = 0;
        for (int tick = 0; tick < 20 && cluster.runFor(PeerReports.TICK_MS).isEmpty(); tick++) {
            warnedMs = cluster.expecting().equals(List.of(2)) ? warnedMs + PeerReports.TICK_MS : 0;
        }

        assertThat(warnedMs).isBetween(750L, 2_000L);
    }

    @Test
    void namesTheOtherEndOfABrokenLink() {
        cluster.cut = (one, other) -> one == 1 && other == 2;

        assertThat(cluster.runFor(4_000))
                .isNotEmpty()
                .allMatch(verdict -> verdict.unreached().equals(Set.of(1)));
    }

    @Test
    void toleratesRepeatedShortStalls() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            int victim = 1 + random.nextInt(3);
            boolean disk = random.nextBoolean();
            cluster.fsyncMs = broker -> disk && broker == victim ? Long.MAX_VALUE : random.nextInt(90);
            cluster.frozen = disk ? Set.of() : Set.of(victim);
            assertThat(cluster.runFor(random.nextInt(1_750))).isEmpty();
            cluster.fsyncMs = broker -> random.nextInt(90);
            cluster.frozen = Set.of();
            assertThat(cluster.runFor(1_000)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 12})
    void demotesAFrozenBrokerWhichBlamesNobodyWhenItWakes(int size) {
        cluster = new HealthCluster(size);
        cluster.frozen = Set.of(1);

        assertAll(cluster.runFor(2_750), 1, Cause.UNRESPONSIVE);

        cluster.frozen = Set.of();
        assertThat(cluster.runFor(10_000))
                .allMatch(verdict -> verdict.demotion().cause() == Cause.UNRESPONSIVE && verdict.nodeId() == 1);
    }

    @Test
    void leavesAFrozenBrokerAloneIfNoWriteWaitsForIt() {
        cluster.writing = false;
        cluster.frozen = Set.of(1);

        assertThat(cluster.runFor(30_000)).isEmpty();
    }

    @Test
    void bothEndsOfABrokenLinkChooseTheYoungerOne() {
        cluster.cut = (one, other) -> one == 1 && other == 2;

        assertAll(cluster.runFor(4_000), 2, Cause.BROKEN_LINK);
    }

    @Test
    void demotesOneEndOfABrokenLinkLaterIfNoWriteWaitsForIt() {
        cluster.writing = false;
        cluster.cut = (one, other) -> one == 1 && other == 2;

        assertThat(cluster.runFor(4_750)).isEmpty();
        assertAll(cluster.runFor(1_000), 2, Cause.BROKEN_LINK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void movesTheLeadersOfABrokerThatAnswersChecksButCannotReplicate(boolean asLeader) {
        cluster.unfetchable = (follower, leader) -> (asLeader ? leader : follower) == 1;

        assertAll(cluster.runFor(4_000), 1, Cause.BROKEN_LINK);
    }

    @Test
    void demotesNobodyForALinkToAFencedBroker() {
        cluster.fenced = Set.of(1);
        cluster.cut = (one, other) -> one == 1 && other == 2;

        assertThat(cluster.runFor(30_000)).isEmpty();
    }

    @Test
    void choosesTheBrokerWithMoreBrokenLinks() {
        cluster = new HealthCluster(5);
        cluster.cut = (one, other) -> one == 1 && other <= 3;

        assertAll(cluster.runFor(5_000), 1, Cause.BROKEN_LINK);
    }

    @Test
    void aMinorityDemotesNobody() {
        cluster.frozen = Set.of(1, 2);

        assertThat(cluster.runFor(30_000)).isEmpty();
    }

    @Test
    void aHealthyBrokerSendsFourChecksPerSecondInAClusterOfAnySize() {
        cluster = new HealthCluster(100);

        cluster.runFor(10_000);

        assertThat(cluster.checks).isEqualTo(100 * 40);
    }

    private static void assertAll(List<Verdict> verdicts, int broker, Cause cause) {
        assertThat(verdicts)
                .isNotEmpty()
                .allMatch(verdict ->
                        verdict.nodeId() == broker && verdict.demotion().cause() == cause);
    }
}
