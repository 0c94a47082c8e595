package io.millrace.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.health.HealthReport;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StaleLeaderGuardTest {
    private final ManualClock clock = new ManualClock(0);
    private final ProcessPauseDetector pauses = new ProcessPauseDetector(clock, 5_000);
    private ClusterState state = ClusterState.empty(1).apply(List.of(registered(1), registered(2), registered(3)));
    private final StaleLeaderGuard guard = new StaleLeaderGuard(1, () -> state.image(), pauses);
    private int disconnects;

    @Test
    void turnsClientsAwayUntilTheDemotionIsApplied() {
        guard.disconnectClientsWith(() -> disconnects++);

        guard.onReport(report(1, 1));

        assertThat(guard.get()).isPresent();
        IntStream.range(0, 10).forEach(tick -> guard.tick(true));
        assertThat(disconnects).isEqualTo(1);
        applyNextVersion();
        assertThat(guard.get()).isEmpty();
    }

    @Test
    void handsOverUntilAnExpectedDemotionCanNoLongerBeCommitted() {
        assertThat(guard.isHandingOver()).isFalse();

        guard.tick(true);
        IntStream.range(1, StaleLeaderGuard.HANDOVER_TICKS).forEach(tick -> guard.tick(false));

        assertThat(guard.isHandingOver()).isTrue();
        assertThat(guard.get()).isEmpty();
        guard.tick(false);
        assertThat(guard.isHandingOver()).isFalse();
    }

    @Test
    void ignoresOtherBrokersAndPastDemotions() {
        guard.onReport(report(1, 3));
        guard.onReport(report(-1, 1));

        assertThat(guard.get()).isEmpty();
    }

    @Test
    void afterAPauseItNeedsANewResponseAndThatBrokersMetadata() {
        long beforeNanos = clock.nowNanos();
        clock.advanceMs(7_000);
        assertThat(guard.get()).isPresent();
        pauses.tick();
        guard.onResponse(report(0, HealthReport.NO_BROKER), beforeNanos);
        guard.onResponse(report(1, HealthReport.NO_BROKER), clock.nowNanos());
        assertThat(guard.get()).isPresent();

        applyNextVersion();
        guard.onResponse(report(1, HealthReport.NO_BROKER), clock.nowNanos());

        assertThat(guard.get()).isEmpty();
    }

    private void applyNextVersion() {
        state = state.apply(List.of(registered(1)));
    }

    private HealthReport report(int versionsAhead, int demotedLeader) {
        return new HealthReport(2, state.image().version() + versionsAhead, demotedLeader, Optional.empty(), Map.of());
    }

    private static MetadataChange registered(int id) {
        return new BrokerRegistered(new BrokerRegistration(id, List.of(), Optional.empty()));
    }
}
