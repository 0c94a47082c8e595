package io.millrace.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.mirror.MirrorOptions;
import org.junit.jupiter.api.Test;

class FetchThrottleTest {
    @Test
    void keepsTheRateWhenEveryResponseIsLargerThanRequested() {
        FetchThrottle throttle = new FetchThrottle();
        throttle.set(false, 100_000, 0);
        long received = 0;

        for (long nowMs = 1_000; nowMs < 101_000; nowMs += 100) {
            if (throttle.allowsRequest(nowMs)) {
                throttle.received(250_000, nowMs);
                received += 250_000;
            }
        }

        assertThat(received).isBetween(10_000_000L, 10_250_000L);
    }

    @Test
    void forgetsItsDebtWhenTheThrottleIsRemoved() {
        FetchThrottle throttle = new FetchThrottle();
        throttle.set(false, 1, 0);
        throttle.received(1_000_000, 0);

        throttle.set(false, MirrorOptions.UNTHROTTLED, 0);

        assertThat(throttle.allowsRequest(1)).isTrue();
    }
}
