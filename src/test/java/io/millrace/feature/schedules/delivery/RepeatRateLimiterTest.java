package io.millrace.feature.schedules.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class RepeatRateLimiterTest {
    private final ManualClock clock = new ManualClock(0);
    private long rate = 1_000_000;
    private final RepeatRateLimiter limiter = new RepeatRateLimiter(clock, () -> rate);

    @Test
    void sharesTheRateEquallyWhateverTheSizeOfTheRounds() {
        long[] roundBytes = {200, 20_000, 200_000, 1_000_000};
        long[] charged = new long[roundBytes.length];
        RepeatRateLimiter.Pause[] pauses = new RepeatRateLimiter.Pause[roundBytes.length];
        Arrays.fill(pauses, RepeatRateLimiter.Pause.NONE);

        for (int ms = 0; ms < 100_000; ms++) {
            for (int partition = 0; partition < pauses.length; partition++) {
                if (limiter.waitMs(pauses[partition]) == 0) {
                    pauses[partition] = limiter.charge(roundBytes[partition]);
                    charged[partition] += RepeatRateLimiter.ROUND_BYTES + roundBytes[partition];
                }
            }
            clock.advanceMs(1);
        }

        assertThat(Arrays.stream(charged)).allSatisfy(bytes -> assertThat(bytes).isBetween(24_000_000L, 27_000_000L));
    }

    @Test
    void endsAPauseWhenTheRateIsChanged() {
        RepeatRateLimiter.Pause pause = limiter.charge(1_000_000);
        assertThat(limiter.waitMs(pause)).isPositive();

        rate *= 2;

        assertThat(limiter.waitMs(pause)).isZero();
    }
}
