package io.millrace.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import org.junit.jupiter.api.Test;

class HoldupsTest {
    private final ManualClock clock = new ManualClock(0);
    private final Holdups<String> holdups = new Holdups<>(clock);

    @Test
    void aNewNameOfAnObjectIsNoNewReason() {
        assertThat(holdups.add("a", "a", "The object t/0/1-0-aaaa.seg is refused: quota."))
                .isTrue();
        assertThat(holdups.add("a", "a", "The object t/0/1-0-bbbb.seg is refused: quota."))
                .isFalse();
        assertThat(holdups.add("a", "a", "The object t/0/1-0-cccc.seg is refused: locked."))
                .isTrue();
    }

    @Test
    void complainsOfWhatHasLastedWithItsLatestReason() {
        holdups.add("old", "orders-0", "first");
        holdups.add("gone", "orders-1", "first");
        clock.advanceMs(Holdups.PATIENCE_MS - 1);
        holdups.add("old", "orders-0", "Second");
        holdups.add("young", "orders-2", "first");
        holdups.keepOnly(work -> !work.equals("gone"));
        assertThat(holdups.complaint("Stuck:")).isEmpty();

        clock.advanceMs(1);
        assertThat(holdups.complaint("Stuck:").orElseThrow())
                .startsWith("Stuck: orders-0. This started 1 min ago")
                .endsWith(". Second.");

        holdups.remove("old");
        assertThat(holdups.complaint("Stuck:")).isEmpty();
    }
}
