package io.millrace.feature.queues.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeadLetterRateLimiterTest {
    private final DeadLetterRateLimiter brake = new DeadLetterRateLimiter();

    @Test
    void holdsWhatIsTooMuchUntilTheNextMinute() {
        assertThat(brake.admit(8, 10, 0)).isTrue();
        assertThat(brake.admit(8, 10, 1)).as("a run is not cut").isTrue();
        assertThat(brake.throttledSince(0)).isFalse();

        assertThat(brake.admit(1, 10, 59_999)).isFalse();

        assertThat(brake.throttledSince(59_999)).isTrue();
        assertThat(brake.admit(1, 10, 60_000)).isTrue();
        assertThat(brake.throttledSince(60_000)).isFalse();
    }
}
