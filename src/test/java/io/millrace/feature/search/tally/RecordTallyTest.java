package io.millrace.feature.search.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.millrace.feature.search.tally.RecordTally.Stats;
import io.millrace.filter.FakeCandidate;
import io.millrace.filter.RecordFilter.Verdict;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordTallyTest {
    @Test
    void countsSizesKeysAndTombstones() {
        RecordTally tally = new RecordTally();
        for (int number = 0; number < 100; number++) {
            FakeCandidate record = FakeCandidate.of("key-" + number % 7, "x".repeat(number < 99 ? 100 : 5_000));
            assertThat(tally.test(record)).isEqualTo(Verdict.REJECTED);
        }
        tally.test(FakeCandidate.of("key-1", "").withValue(null));

        Stats figures = tally.finalStats();

        assertThat(figures.records()).isEqualTo(101);
        assertThat(figures.distinctKeys()).isEqualTo(7);
        assertThat(figures.withoutValue()).isEqualTo(1);
        assertThat(figures.withoutKey()).isZero();
        assertThat(figures.values().count()).isEqualTo(100);
        assertThat(figures.values().averageBytes()).isEqualTo(149);
        assertThat(figures.values().medianUpToBytes()).isEqualTo(112);
        assertThat(figures.values().mostUpToBytes()).isEqualTo(112);
        assertThat(figures.values().largestBytes()).isEqualTo(5_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100, 5_000, 20_000, 500_000})
    void knowsAboutHowManyKeysThereAre(int count) {
        DistinctCount keys = new DistinctCount();
        for (int round = 0; round < 2; round++) {
            for (int key = 0; key < count; key++) {
                keys.add(ByteBuffer.wrap(("order-" + key).getBytes(StandardCharsets.UTF_8)));
            }
        }

        assertThat((double) keys.estimate()).isCloseTo(count, withinPercentage(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 4, 5, 8, 9, 100, 1_000, 1_024, 1_025, 70_000, 1 << 20, Integer.MAX_VALUE})
    void aBoundIsAtMostAQuarterAboveItsSizes(int bytes) {
        Sizes sizes = new Sizes();
        sizes.add(bytes);
        sizes.add(bytes);
        sizes.add(Integer.MAX_VALUE);

        assertThat((long) sizes.summary().medianUpToBytes())
                .isBetween((long) bytes, Math.max(1, bytes + bytes / 4L + 1));
    }
}
