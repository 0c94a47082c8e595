package io.millrace.security.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class JwksRefreshScheduleTest {
    private static final long START = -5_000_000_000L; // Monotonic time may be negative.

    private final JwksRefreshSchedule plan = new JwksRefreshSchedule(3_600_000, 100, 10_000, START);

    private static long at(long ms) {
        return START + TimeUnit.MILLISECONDS.toNanos(ms);
    }

    @Test
    void fetchesAtOnceAndThenNowAndThen() {
        assertThat(plan.waitMs(at(0))).isZero();
        plan.onStart(at(0));
        plan.onSuccess(at(50));

        assertThat(plan.waitMs(at(50))).isEqualTo(3_600_000);
    }

    @Test
    void triesAgainLaterAndLater() {
        long[] expected = {100, 200, 400, 800, 1_600, 3_200, 6_400, 10_000, 10_000};
        for (long wait : expected) {
            plan.onStart(at(0));
            plan.onFailure(at(0));
            assertThat(plan.waitMs(at(0))).isEqualTo(wait);
        }
        for (int i = 0; i < 100; i++) {
            plan.onFailure(at(0));
        }
        assertThat(plan.waitMs(at(0))).isEqualTo(10_000);
        plan.onSuccess(at(0));
        plan.onFailure(at(0));
        assertThat(plan.waitMs(at(0))).isEqualTo(100);
    }

    @Test
    void strangersCauseOneFetchInFourSeconds() {
        plan.onStart(at(0));
        plan.onSuccess(at(0));

        plan.requestRefresh(at(1_000));
        assertThat(plan.waitMs(at(1_000))).isZero();
        plan.onStart(at(1_000));
        plan.onSuccess(at(1_100));
        plan.requestRefresh(at(1_200));
        plan.requestRefresh(at(1_300));

        assertThat(plan.waitMs(at(1_300))).isEqualTo(3_700);
        plan.onStart(at(5_000));
        plan.onSuccess(at(5_000));
        plan.requestRefresh(at(5_000));
        assertThat(plan.waitMs(at(5_000))).isEqualTo(4_000);
    }

    @Test
    void theFirstNewKeyAfterAUsualFetchNeedNotWait() {
        plan.onStart(at(0));
        plan.onSuccess(at(0));

        plan.requestRefresh(at(1));

        assertThat(plan.waitMs(at(1))).isZero();
    }
}
