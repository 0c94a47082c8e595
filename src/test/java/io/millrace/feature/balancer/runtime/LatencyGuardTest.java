package io.millrace.feature.balancer.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LatencyGuardTest {
    private static final Map<Integer, Double> FAST = Map.of(1, 10.0, 2, 10.0);
    private static final Map<Integer, Double> SLOW = Map.of(1, 10.0, 2, 200.0);

    private final LatencyGuard guard = new LatencyGuard();

    @Test
    void pausesWhileLatencyIsMuchWorseThanBeforeTheMoves() {
        guard.check(FAST, false);

        assertThat(guard.check(Map.of(1, 10.0, 2, 40.0), true)).isEmpty();
        assertThat(guard.check(SLOW, true).orElseThrow()).contains("broker 2", "200 ms", "10 ms");
        assertThat(guard.check(SLOW, false)).isPresent();
        assertThat(guard.check(FAST, false)).isEmpty();
    }

    @Test
    void doesNotPauseForLatencyThatWasAlreadyHigh() {
        guard.check(SLOW, false);
        guard.check(Map.of(1, 0.0, 2, 0.0), false);
        guard.check(Map.of(1, 0.0, 2, 0.0), false);

        assertThat(guard.check(SLOW, true)).isEmpty();
    }

    @Test
    void resumesIfLatencyStaysHighWithoutMoves() {
        guard.check(FAST, false);
        guard.check(SLOW, true);
        for (int round = 1; round < LatencyGuard.MAX_IDLE_ROUNDS; round++) {
            guard.check(SLOW, false);
        }

        assertThat(guard.check(SLOW, false)).isEmpty();
    }
}
