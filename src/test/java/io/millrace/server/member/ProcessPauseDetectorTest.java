package io.millrace.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import org.junit.jupiter.api.Test;

class ProcessPauseDetectorTest {
    private final ManualClock clock = new ManualClock(0);
    private final ProcessPauseDetector processPauseDetector = new ProcessPauseDetector(clock);

    @Test
    void aPauseThatOthersSitOutIsNone() {
        clock.advanceMs(3_000);

        assertThat(processPauseDetector.isRecent()).isFalse();
        processPauseDetector.beat();
        assertThat(processPauseDetector.isRecent()).isFalse();
    }

    @Test
    void aLongOneIsKnownAtOnceAndForAsLongAsTheMembershipMayBeOutOfDate() {
        clock.advanceMs(12_000);

        assertThat(processPauseDetector.isRecent()).isTrue();
        processPauseDetector.beat();
        clock.advanceMs(4_000);
        processPauseDetector.beat();
        assertThat(processPauseDetector.isRecent()).isTrue();
        clock.advanceMs(1_000);
        assertThat(processPauseDetector.isRecent()).isFalse();
    }
}
