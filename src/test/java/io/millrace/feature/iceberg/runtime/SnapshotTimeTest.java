package io.millrace.feature.iceberg.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotTimeTest {
    private final SnapshotTime time = new SnapshotTime();

    @Test
    void takesTheTimeOfTheFirstRecordOnlyIfItArrivedThen() {
        time.onPollStart(100_000);
        time.markCaughtUp();
        time.onPollStart(105_000);

        assertThat(time.timestampFor(103_000)).isEqualTo(103_000);
        assertThat(time.timestampFor(7)).as("an old timestamp").isEqualTo(100_000);
        assertThat(time.timestampFor(900_000)).as("a timestamp in the future").isEqualTo(100_000);
    }

    @Test
    void backdatesByAMinuteAtMost() {
        time.onPollStart(100_000);

        assertThat(time.timestampFor(7)).isEqualTo(40_000);
    }
}
