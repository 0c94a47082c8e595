package io.millrace.coordinator.group.monitor;

import static io.millrace.coordinator.group.monitor.Looks.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LagHistoryTest {
    private final LagHistory history = new LagHistory(3, 2, 1);

    private static GroupLag look(String groupId, long lag) {
        return Looks.look(groupId, 0, lag, true, 0, 1_000);
    }

    private void round(List<GroupLag> looks, long nowMs) {
        history.beginRound(nowMs);
        looks.forEach(history::observe);
    }

    @Test
    void hasNoValueForRoundsInWhichAGroupWasNotChecked() {
        for (int number = 1; number <= 3; number++) {
            round(List.of(look("g", number)), 1_000L * number);
        }

        round(List.of(), 4_000);
        LagSeries skipped = history.of("g", 10, topic -> true);
        round(List.of(look("g", 5)), 5_000);

        assertThat(skipped.lags()).containsExactly(2L, 3L);
        assertThat(history.of("g", 10, topic -> true).timesMs()).containsExactly(3_000L, 5_000L);
    }

    @Test
    void aGroupWithMembersTakesThePlaceOfAnAbandonedOne() {
        round(List.of(Looks.abandoned("a", 1, 0, 1_000), Looks.abandoned("b", 1, 0, 1_000)), 1_000);

        round(List.of(look("live", 3)), 2_000);

        assertThat(history.of("live", 10, topic -> true).partitions()).containsOnlyKeys(PARTITION);
        assertThat(history.of("a", 10, topic -> true)).isEqualTo(LagSeries.NONE);
    }

    @Test
    void remembersTheLatestLooksOldestFirst() {
        for (int number = 1; number <= 5; number++) {
            round(List.of(look("g", 10L * number)), 1_000L * number);
        }

        LagSeries course = history.of("g", 10, topic -> true);

        assertThat(course.timesMs()).containsExactly(3_000L, 4_000L, 5_000L);
        assertThat(course.lags()).containsExactly(30L, 40L, 50L);
        assertThat(course.partitions())
                .containsExactly(Map.entry(PARTITION, List.of(Optional.of(30L), Optional.of(40L), Optional.of(50L))));
    }

    @Test
    void aGroupThatCameLaterHasNoPastBeforeItCame() {
        round(List.of(look("early", 1)), 1_000);
        round(List.of(look("early", 1), look("late", 2)), 2_000);

        assertThat(history.of("late", 10, topic -> true).timesMs()).containsExactly(2_000L);
        assertThat(history.of("early", 10, topic -> true).timesMs()).containsExactly(1_000L, 2_000L);
    }

    @Test
    void forgetsAGroupThatIsGoneAndGivesItsPlaceToAnother() {
        round(List.of(look("gone", 1)), 1_000);
        history.remove("gone");
        round(List.of(look("new", 3)), 2_000);

        assertThat(history.of("gone", 10, topic -> true)).isEqualTo(LagSeries.NONE);
        assertThat(history.of("new", 10, topic -> true).lags()).containsExactly(3L);
        assertThat(history.of("new", 10, topic -> true).partitions())
                .as("the place was free again")
                .containsOnlyKeys(PARTITION);
    }

    @Test
    void isBoundedByGroupsAndPartitions() {
        List<GroupLag> looks =
                IntStream.range(0, 5).mapToObj(number -> look("g" + number, 7)).toList();

        round(looks, 1_000);
        round(looks, 2_000);

        List<LagSeries> courses = IntStream.range(0, 5)
                .mapToObj(number -> history.of("g" + number, 10, topic -> true))
                .filter(course -> !course.equals(LagSeries.NONE))
                .toList();
        assertThat(courses)
                .hasSize(2)
                .allSatisfy(course -> assertThat(course.lags()).containsExactly(7L, 7L));
        assertThat(courses.stream()
                        .mapToInt(course -> course.partitions().size())
                        .sum())
                .isOne();
    }

    @Test
    void answersNoMorePartitionsThanWanted() {
        round(List.of(look("g", 1)), 1_000);

        assertThat(history.of("g", 0, topic -> true).partitions()).isEmpty();
    }

    @Test
    void beginsAnewWhenTheClockIsSetBack() {
        round(List.of(look("g", 1)), 5_000);

        round(List.of(look("g", 2)), 4_000);

        assertThat(history.of("g", 10, topic -> true).timesMs()).containsExactly(4_000L);
    }
}
