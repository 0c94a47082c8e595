package io.millrace.partition.flush;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When group commits may follow each other. */
class GroupCommitThrottleTest {
    private static final long MS = 1_000_000;

    private final GroupCommitThrottle pace = new GroupCommitThrottle();

    @Test
    void letsTheFirstGroupGoAtOnce() {
        assertThat(pace.waitNanos(5 * MS)).isNotPositive();
    }

    @Test
    void letsASmallGroupBeFollowedAtOnce() {
        pace.onGroupStart(5 * MS, 1_000);

        assertThat(pace.waitNanos(5 * MS + 1)).isNotPositive();
    }

    @Test
    void delaysTheGroupAfterALargeOneByTwoMilliseconds() {
        pace.onGroupStart(5 * MS, GroupCommitThrottle.LARGE_GROUP_BYTES);

        assertThat(pace.waitNanos(6 * MS)).isEqualTo(MS);
        assertThat(pace.waitNanos(7 * MS)).isNotPositive();
    }

    @Test
    void returnsToTheShorterDelayAt100MegabytesPerSecond() {
        pace.onGroupStart(5 * MS, 440_000); // 4 ms of records, with their framing.

        assertThat(pace.waitNanos(7 * MS)).isNotPositive();
    }

    @Test
    void delaysTheGroupAfterAHugeOneByFourMilliseconds() {
        pace.onGroupStart(5 * MS, 512 << 10);

        assertThat(pace.waitNanos(6 * MS)).isEqualTo(3 * MS);
        assertThat(pace.waitNanos(9 * MS)).isNotPositive();
    }
}
