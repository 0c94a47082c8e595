package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import org.junit.jupiter.api.Test;

class StallTrackerTest {
    private final ManualClock clock = new ManualClock(0);
    private final StallTracker<String> stallTracker = new StallTracker<>(clock);

    @Test
    void aNewNameOfAnObjectIsNoNewReason() {
        assertThat(stallTracker.add("a", "a", "The object t/0/1-0-aaaa.seg is refused: quota."))
                .isTrue();
        assertThat(stallTracker.add("a", "a", "The object t/0/1-0-bbbb.seg is refused: quota."))
                .isFalse();
        assertThat(stallTracker.add("a", "a", "The object t/0/1-0-cccc.seg is refused: locked."))
                .isTrue();
    }

    @Test
    void complainsOfWhatHasLastedWithItsLatestReason() {
        stallTracker.add("old", "orders-0", "first");
        stallTracker.add("gone", "orders-1", "first");
        clock.advanceMs(StallTracker.REPORT_AFTER_MS - 1);
        stallTracker.add("old", "orders-0", "Second");
        stallTracker.add("young", "orders-2", "first");
        stallTracker.keepOnly(work -> !work.equals("gone"));
        assertThat(stallTracker.alertMessage("Stuck:")).isEmpty();

        clock.advanceMs(1);
        assertThat(stallTracker.alertMessage("Stuck:").orElseThrow())
                .startsWith("Stuck: orders-0. This started 1 min ago")
                .endsWith(". Second.");

        stallTracker.remove("old");
        assertThat(stallTracker.alertMessage("Stuck:")).isEmpty();
    }
}
