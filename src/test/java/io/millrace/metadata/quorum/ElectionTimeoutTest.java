package io.millrace.metadata.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionTimeoutTest {
    @ParameterizedTest
    @CsvSource({"1, 2000", "4, 8000"})
    void keepsASilentLeaderForTheLengthenedTimeout(int factor, long timeoutMs) {
        LeaderTracker tracker = new LeaderTracker(new Random(1));
        tracker.recordLeaderContact(2, 1, 0);

        tracker.setTimeoutFactor(factor);

        assertThat(tracker.hasLeader(timeoutMs - 1)).isTrue();
        assertThat(tracker.hasLeader(timeoutMs)).isFalse();
    }
}
