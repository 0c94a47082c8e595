package io.millrace.service.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.service.reset.ResetPlan.Bounds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResetPlanTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Bounds BOUNDS = new Bounds(PARTITION, 10, 100, 40, ResetPlan.NONE);

    @ParameterizedTest
    @CsvSource({"5,45", "-5,35", "1000,100", "-1000,10", "9223372036854775807,100", "-9223372036854775808,10"})
    void shiftsFromTheCommittedOffsetWithinTheLog(long by, long expected) {
        assertThat(offset(new ResetTarget.Shift(by, false), BOUNDS)).isEqualTo(expected);
    }

    @Test
    void shiftsWithoutACommittedOffsetOnlyOnRequest() {
        Bounds uncommitted = new Bounds(PARTITION, 10, 100, ResetPlan.NONE, ResetPlan.NONE);

        assertThat(offset(new ResetTarget.Shift(3, true), uncommitted)).isEqualTo(13);
        assertThat(plan(new ResetTarget.Shift(3, false), uncommitted).error().reason())
                .isEqualTo(Reason.ILLEGAL_STATE);
    }

    @Test
    void goesToEitherEndOrToTheNearestOffset() {
        assertThat(offset(new ResetTarget.Earliest(), BOUNDS)).isEqualTo(10);
        assertThat(offset(new ResetTarget.Latest(), BOUNDS)).isEqualTo(100);
        assertThat(offset(new ResetTarget.Offset(55), BOUNDS)).isEqualTo(55);
        assertThat(offset(new ResetTarget.Offset(5), BOUNDS)).isEqualTo(10);
    }

    @Test
    void goesToTheFirstRecordOfATimeOrToTheEnd() {
        ResetTarget since = new ResetTarget.Timestamp(1_000);

        assertThat(offset(since, new Bounds(PARTITION, 10, 100, 40, 77))).isEqualTo(77);
        assertThat(offset(since, BOUNDS)).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_767_225_600L, 1_767_225_600_000L, 1_767_225_600_000_000L, 1_767_225_600_000_000_000L})
    void rejectsATimestampAsTheOffset(long offset) {
        assertThat(plan(new ResetTarget.Offset(offset), BOUNDS).error().message())
                .contains("2026-01-01T00:00:00Z", "timestamp")
                .doesNotContain("--");
    }

    @ParameterizedTest
    @ValueSource(longs = {999_999_999, Integer.MAX_VALUE, 999_999_999_999L, Long.MAX_VALUE})
    void acceptsTheNumbersThatScriptsUseForTheEnd(long offset) {
        assertThat(offset(new ResetTarget.Offset(offset), BOUNDS)).isEqualTo(100);
    }

    @Test
    void acceptsALargeOffsetThatAPartitionHas() {
        Bounds large = new Bounds(new TopicPartition("orders", 1), 0, 2_000_000_000, 40, ResetPlan.NONE);

        ResetPlan plan =
                plan(new ResetTarget.Offset(1_767_225_600), BOUNDS, large).orElseThrow();

        assertThat(plan.changes()).extracting(ResetPlan.Change::offset).containsExactly(100L, 1_767_225_600L);
    }

    private static long offset(ResetTarget target, Bounds bounds) {
        return plan(target, bounds).orElseThrow().changes().get(0).offset();
    }

    private static Outcome<ResetPlan> plan(ResetTarget target, Bounds... bounds) {
        return ResetPlan.of("billing", target, List.of(bounds));
    }
}
