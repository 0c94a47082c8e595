package io.millrace.feature.tiering.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.millrace.testkit.ManualClock;
import org.junit.jupiter.api.Test;

class RequestRateTest {
    private final ManualClock clock = new ManualClock(0);
    private RequestCounts total = RequestCounts.NONE;

    @Test
    void projectsTheLastHourOntoAMonth() {
        RequestRate rate = new RequestRate(() -> total, clock);
        total = new RequestCounts(1_000_000, 0, 0, 0);

        for (int minute = 0; minute < 90; minute++) {
            clock.advanceMs(60_000);
            total = total.plus(new RequestCounts(2, 1, 10, 5));
            rate.sample();
        }

        assertThat(rate.perMonth()).isEqualTo(new RequestCounts(86_400, 43_200, 432_000, 216_000));
        assertThat(rate.perMonth().cost(0.005, 0.0004)).isCloseTo(0.8208, within(1e-9));
    }
}
