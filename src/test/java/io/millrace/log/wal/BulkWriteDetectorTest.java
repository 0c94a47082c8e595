package io.millrace.log.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BulkWriteDetectorTest {
    private final ManualClock clock = new ManualClock(0);
    private final BulkWriteDetector detector = new BulkWriteDetector(clock);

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

        clock.advanceMs(1_000);
        detector.onFlush(200_000);

        assertThat(detector.isBulkWrite()).isFalse();
    }

    @Test
    void addsUpTheFlushesOfConcurrentOwners() {
        IntStream.range(0, 64_000).parallel().forEach(flush -> detector.onFlush(1_000));

        clock.advanceMs(1_000);

        assertThat(detector.isBulkWrite()).isTrue();
    }

    private boolean afterOneSecondAt(long megabytesPerSecond) {
        boolean bulkWrite = false;
        for (int group = 0; group < 200; group++) {
            clock.advanceMs(5);
            detector.onFlush(megabytesPerSecond * 5_000);
            bulkWrite = detector.isBulkWrite();
        }
        return bulkWrite;
    }
}
