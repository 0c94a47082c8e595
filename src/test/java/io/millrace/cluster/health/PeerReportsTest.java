package io.millrace.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerReportsTest {
    private static final long TIMEOUT_MS = 5_000;

    private HealthCluster cluster = new HealthCluster(3);

    @ParameterizedTest
    @CsvSource({"3,true", "3,false", "12,true", "12,false"})
    void bothSidesFindEachOtherUnreachableIfOneDirectionIsCut(int size, boolean outgoing) {
        cluster = new HealthCluster(size);
        cluster.runFor(5_000);
        cluster.oneWay = (from, to) -> (outgoing ? from : to) == 1;
        cluster.runFor(TIMEOUT_MS);
        assertThat(unreachableAt(2)).isEmpty();

        cluster.runFor(1_500);

        assertThat(unreachableAt(1)).hasSize(size - 1);
        assertThat(unreachableAt(2)).containsExactly(1);
        assertThat(unreachableAt(size)).containsExactly(1);
    }

    @Test
    void aBrokerThatAnotherStillReachesIsReachable() {
        cluster.cut = (one, other) -> one == 1 && other == 2;

        cluster.runFor(60_000);

        assertThat(cluster.reportsAt(1).unansweredFor(TIMEOUT_MS)).containsExactly(2);
        assertThat(unreachableAt(1)).isEmpty();
        assertThat(unreachableAt(2)).isEmpty();
    }

    @Test
    void twoBrokersThatReachOnlyEachOtherAreUnreachableForTheMajority() {
        cluster = new HealthCluster(5);
        cluster.cut = (one, other) -> one <= 2 && other > 2;

        cluster.runFor(6_500);

        assertThat(unreachableAt(1)).containsExactlyInAnyOrder(3, 4, 5);
        assertThat(unreachableAt(5)).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aFencedBrokerIsUnreachableUntilItResponds() {
        cluster.oneWay = (from, to) -> from == 3;
        cluster.runFor(6_000);
        cluster.fenced = Set.of(3);
        cluster.runFor(60_000);
        assertThat(unreachableAt(1)).containsExactly(3);

        cluster.oneWay = (from, to) -> false;
        cluster.runFor(PeerReports.TICK_MS);

        assertThat(unreachableAt(1)).isEmpty();
    }

    @Test
    void theLastConnectionToReturnAfterAnOutageGetsTheWholeTimeout() {
        cluster.cut = (one, other) -> one == 3 && other == 2;
        cluster.runFor(30_000);

        cluster.reportsAt(2).restartSilences(Set.of(1, 3));
        cluster.reportsAt(3).restartSilences(Set.of(1, 2));

        assertThat(cluster.runFor(2_000)).isEmpty();
        assertThat(cluster.runFor(500)).isNotEmpty();
    }

    private Set<Integer> unreachableAt(int broker) {
        return cluster.reportsAt(broker).unreachable(TIMEOUT_MS);
    }
}
