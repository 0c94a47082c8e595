package io.millrace.feature.iceberg.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotTimeTest {
    private final SnapshotTime time = new SnapshotTime();

    @Test
    void takesTheTimeOfTheFirstRecordOnlyIfItArrivedThen() {
        time.lookBegins(100_000);
        time.caughtUp();
        time.lookBegins(105_000);

        assertThat(time.of(103_000)).isEqualTo(103_000);
        assertThat(time.of(7)).as("an old timestamp").isEqualTo(100_000);
        assertThat(time.of(900_000)).as("a timestamp in the future").isEqualTo(100_000);
    }

    @Test
    void backdatesByAMinuteAtMost() {
        time.lookBegins(100_000);

        assertThat(time.of(7)).isEqualTo(40_000);
    }
}
