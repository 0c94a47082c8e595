package io.millrace.feature.mirror.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimeLagTest {
    @Test
    void staysSmallWhileAMirrorIsAlwaysAFewRecordsBehind() {
        TimeLag lag = new TimeLag(0);

        for (long nowMs = 100; nowMs <= 38_000; nowMs += 100) {
            lag.observe(nowMs, nowMs - 11, nowMs);
        }

        assertThat(lag.completeAsOfMs()).isEqualTo(37_900);
    }

    @Test
    void neverUnderstatesALagThatIsLongerThanItsSamples() {
        TimeLag lag = new TimeLag(0);

        for (long nowMs = 100; nowMs <= 600_000; nowMs += 100) {
            lag.observe(nowMs, nowMs - 60_000, nowMs);
        }

        assertThat(600_000 - lag.completeAsOfMs()).isBetween(60_000L, 66_000L);
    }
}
