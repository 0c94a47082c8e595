package io.millrace.metadata.controller.rollback;

import static io.millrace.metadata.controller.Controller.PRODUCER_ID_BLOCK;
import static io.millrace.metadata.mirror.MirrorLink.PRODUCER_ID_RANGE_SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerIdRangesTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    @ParameterizedTest
    @ValueSource(longs = {0, 3_000, PRODUCER_ID_RANGE_SIZE + 3_000, 4_000_000 * PRODUCER_ID_RANGE_SIZE})
    void aBlockAfterAnUnnoticedRollbackIsAboveAllThatWereForgotten(long inBackup) {
        long forgotten = inBackup;
        for (int block = 0; block < 30; block++) {
            forgotten = ProducerIdRanges.firstOfBlock(forgotten, NOW_MS) + PRODUCER_ID_BLOCK;
        }

        long first = ProducerIdRanges.firstOfBlock(inBackup, NOW_MS + 1_000);

        assertThat(first).isGreaterThanOrEqualTo(forgotten);
        assertThat(ProducerIdRanges.startOf(first)).isEqualTo(ProducerIdRanges.startOf(inBackup));
    }

    @Test
    void aClockThatWasOnceFarAheadStillSeparatesTheBlocksOfTwoHistories() {
        long inBackup =
                ProducerIdRanges.firstOfBlock(0, NOW_MS + Duration.ofDays(30).toMillis()) + PRODUCER_ID_BLOCK;
        long forgotten = ProducerIdRanges.firstOfBlock(inBackup, NOW_MS);

        long first = ProducerIdRanges.firstOfBlock(inBackup, NOW_MS + 1_000);

        assertThat(forgotten).isGreaterThanOrEqualTo(inBackup);
        assertThat(first).isGreaterThanOrEqualTo(forgotten + PRODUCER_ID_BLOCK);
    }

    @Test
    void blocksNeverOverlapWhateverTheClockShows() {
        long next = 0;
        for (long nowMs : new long[] {NOW_MS, NOW_MS, 0, -NOW_MS, Long.MAX_VALUE, NOW_MS - 1, 2 * NOW_MS}) {
            long first = ProducerIdRanges.firstOfBlock(next, nowMs);

            assertThat(first).isBetween(next, next + 2 * PRODUCER_ID_RANGE_SIZE);
            next = first + PRODUCER_ID_BLOCK;
        }
    }
}
