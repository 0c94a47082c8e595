package io.millrace.feature.holds;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.RetentionHold.OffsetRange;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeldSegmentsTest {
    private static final List<OffsetRange> EXPIRED = IntStream.range(0, 4)
            .mapToObj(i -> new OffsetRange(i * 10L, i * 10L + 10, 100))
            .toList();

    private final HeldSegments held = new HeldSegments();

    @ParameterizedTest
    @CsvSource({"0, 0", "9, 0", "10, 1", "39, 3", "40, 4"})
    void releasesOnlySegmentsThatAreFinishedEntirely(long finishedOffset, int count) {
        HeldSegments.Released released = held.release(EXPIRED, finishedOffset, 1_000, 0);

        assertThat(released).isEqualTo(new HeldSegments.Released(count, List.of()));
        assertThat(held.bytesAfter(0)).isEqualTo(400 - 100L * count);
    }

    @Test
    void givesUpTheOldestSegmentsOnlyAfterTheGracePeriod() {
        assertThat(held.release(EXPIRED, 10, 200, 0).count()).isOne();
        assertThat(held.release(EXPIRED, 10, 200, HeldSegments.GRACE_MS - 1).count())
                .isOne();

        HeldSegments.Released released = held.release(EXPIRED, 10, 200, HeldSegments.GRACE_MS);

        assertThat(released).isEqualTo(new HeldSegments.Released(2, List.of(EXPIRED.get(1))));
    }

    @Test
    void startsAnotherGracePeriodAfterTheGroupsCaughtUp() {
        held.release(EXPIRED, 0, 200, 0);
        held.release(EXPIRED, 40, 200, 1);

        assertThat(held.release(EXPIRED, 0, 200, HeldSegments.GRACE_MS).count()).isZero();
    }
}
