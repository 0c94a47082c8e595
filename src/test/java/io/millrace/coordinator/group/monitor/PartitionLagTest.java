package io.millrace.coordinator.group.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PartitionLagTest {
    private static final long NOW_MS = 100_000;

    private static LogView log(long start, long stable, long highWatermark) {
        return new LogView(
                start,
                stable,
                highWatermark,
                Optional.of(new LogView.FirstUnconsumed(NOW_MS - 4_000, Optional.empty(), Optional.empty())));
    }

    @Test
    void countsRecordsUpToTheLastStableOffset() {
        PartitionLag lag = PartitionLag.of(Looks.position(10, true), Optional.of(log(0, 30, 45)), NOW_MS);

        assertThat(lag.lag()).contains(20L);
        assertThat(lag.lagMs()).contains(4_000L);
        assertThat(lag.unstable()).isEqualTo(15);
        assertThat(lag.sinceCommitMs()).contains(NOW_MS);
    }

    @Test
    void shareGroupThatWillStartAtTheBeginningLagsByTheWholeLogAndHasLostNothing() {
        PartitionView fresh = new PartitionView(TopicId.ZERO, Looks.PARTITION, Optional.empty(), Optional.empty());

        PartitionLag lag =
                PartitionLag.of(fresh, StartOffset.Missing.STARTS_AT_EARLIEST, Optional.of(log(10, 30, 30)), NOW_MS);

        assertThat(lag.lag()).contains(20L);
        assertThat(lag.isLagAssumed()).isFalse();
        assertThat(lag.lost()).isZero();
    }

    @Test
    void countsFromTheStartOffsetWithoutACommit() {
        PartitionView fresh = new PartitionView(TopicId.ZERO, Looks.PARTITION, Optional.empty(), Optional.of("m-1"));
        Optional<LogView> log = Optional.of(log(0, 30, 30));

        assertThat(PartitionLag.of(fresh, new StartOffset.Reset(TopicId.ZERO, 25, "m-1"), log, NOW_MS)
                        .lag())
                .contains(5L);
        assertThat(PartitionLag.of(fresh, new StartOffset.Shared(10, 4), log, NOW_MS)
                        .lag())
                .contains(16L);
        assertThat(PartitionLag.of(fresh, StartOffset.Missing.NOT_STARTED, log, NOW_MS)
                        .isLagKnown())
                .isTrue();
        assertThat(PartitionLag.of(fresh, StartOffset.Missing.UNAVAILABLE, log, NOW_MS)
                        .isLagKnown())
                .isFalse();
    }

    @Test
    void isNeverNegative() {
        PartitionLag ahead = PartitionLag.of(Looks.position(50, true), Optional.of(log(0, 30, 30)), NOW_MS - 10_000);

        assertThat(ahead.lag()).contains(0L);
        assertThat(ahead.lagMs()).contains(0L);
        assertThat(ahead.lost()).isZero();
    }

    @Test
    void isNothingWhereNoRecordIsLeftToRead() {
        LogView markersOnly = new LogView(0, 12, 12, Optional.empty());

        PartitionLag lag = PartitionLag.of(Looks.position(10, true), Optional.of(markersOnly), NOW_MS);

        assertThat(lag.lag()).contains(0L);
        assertThat(lag.lagMs()).contains(0L);
    }

    @Test
    void hasNoAgeWhereARecordIsFromTheFuture() {
        PartitionLag lag = PartitionLag.of(Looks.position(10, true), Optional.of(log(0, 30, 30)), NOW_MS - 10_000);

        assertThat(lag.lagMs()).contains(0L);
    }

    @Test
    void countsWhatRetentionTookAsLostAndNotAsLag() {
        PartitionLag lag = PartitionLag.of(Looks.position(10, true), Optional.of(log(25, 30, 30)), NOW_MS);

        assertThat(lag.lag()).contains(5L);
        assertThat(lag.lost()).isEqualTo(15);
    }

    @Test
    void countsTheWholeLogWithoutACommitAndIsUnknownWithoutALeader() {
        PartitionView fresh = new PartitionView(TopicId.ZERO, Looks.PARTITION, Optional.empty(), Optional.of("m-1"));

        assertThat(PartitionLag.of(fresh, Optional.of(log(0, 30, 30)), NOW_MS).lag())
                .contains(30L);
        assertThat(PartitionLag.of(Looks.position(10, true), Optional.empty(), NOW_MS)
                        .lag())
                .isEmpty();
    }
}
