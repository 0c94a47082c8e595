package io.millrace.partition.flush;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BulkWriteDetectorTest {
    private static final long MS = 1_000_000;

    private long nowNanos = -5_000 * MS;
    private final BulkWriteDetector detector = new BulkWriteDetector(nowNanos);

    @Test
    void largeGroupsAtALowRateAreNoBulkWrite() {
        assertThat(afterOneSecondAt(40)).isFalse();
    }

    @Test
    void endsAtALowerRateThanItStarts() {
        assertThat(afterOneSecondAt(55)).isFalse();
        assertThat(afterOneSecondAt(100)).isTrue();
        assertThat(afterOneSecondAt(55)).isTrue();
        assertThat(afterOneSecondAt(40)).isFalse();
    }

    @Test
    void endsWithTheFirstGroupAfterAPause() {
        afterOneSecondAt(100);

        detector.onFlushed(nowNanos + 1_000 * MS, 200_000);

        assertThat(detector.isBulkWrite()).isFalse();
    }

    private boolean afterOneSecondAt(long megabytesPerSecond) {
        for (int group = 0; group < 200; group++) {
            nowNanos += 5 * MS;
            detector.onFlushed(nowNanos, megabytesPerSecond * 5_000);
        }
        return detector.isBulkWrite();
    }
}
