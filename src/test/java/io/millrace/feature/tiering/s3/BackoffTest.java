package io.millrace.feature.tiering.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The growth, limit and jitter of retry delays. */
class BackoffTest {
    @ParameterizedTest
    @CsvSource({"1, 200", "3, 800", "6, 5000", "1000000, 5000"})
    void spreadsDelaysAroundTheNominalDelay(int failures, long nominalMs) {
        Random random = new Random(1);

        LongSummaryStatistics delays = LongStream.generate(() -> new Backoff(200, 5_000).delayMs(failures, random))
                .limit(1_000)
                .summaryStatistics();

        assertThat(delays.getMin()).isBetween(nominalMs / 2, nominalMs * 6 / 10);
        assertThat(delays.getMax()).isBetween(nominalMs * 14 / 10, nominalMs * 3 / 2);
    }
}
