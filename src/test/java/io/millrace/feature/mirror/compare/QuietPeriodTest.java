package io.millrace.feature.mirror.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuietPeriodTest {
    private static QuietPeriod writesAt(long... timesMs) {
        return QuietPeriod.of(
                Arrays.stream(timesMs)
                        .mapToObj(atMs -> new RecordChecksum(0, atMs, 0))
                        .toList(),
                10_000_000);
    }

    @Test
    void outlastsThePauseOfASlowProducer() {
        QuietPeriod period = writesAt(0, 12_000, 12_001, 24_000);

        assertThat(period.isOver(24_000 + 23_999, Optional.empty())).isFalse();
        assertThat(period.isOver(24_000 + 24_000, Optional.empty())).isTrue();
    }

    @Test
    void isShortAfterABulkLoadAndBoundedAfterLongPauses() {
        assertThat(writesAt(0, 3_600_000, 3_600_001).requiredMs()).isEqualTo(QuietPeriod.MIN_MS);
        assertThat(writesAt(0, 200_000).requiredMs()).isEqualTo(QuietPeriod.MAX_MS);
    }

    @Test
    void ignoresTimestampsInTheFuture() {
        assertThat(writesAt(20_000_000).isOver(10_000_000, Optional.empty())).isTrue();
    }
}
