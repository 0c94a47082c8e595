package io.millrace.feature.schedules.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronRepetitionTest {
    private static final List<String> MONTHS =
            List.of("", "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
    private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

    @ParameterizedTest
    @CsvSource({
        "0 9 * * SUN-THU, 2030-02-03T09:00:00Z",
        "0 9 * * sat-7, 2030-02-02T09:00:00Z",
        "0 9 * * 7-1, 2030-02-03T09:00:00Z",
        "0 9 * * 7/2, 2030-02-02T09:00:00Z",
        "0 9 * * 0-7, 2030-02-01T09:00:00Z",
        "0 9 1 NOV-FEB *, 2030-02-01T09:00:00Z",
        "'0 0 9 15,L 3 *', 2030-03-15T09:00:00Z",
        "'0 0 9 30,L * *', 2030-02-28T09:00:00Z",
        "0 0 9 31W * *, 2030-03-29T09:00:00Z",
        "0 0 9 L-2 * *, 2030-02-26T09:00:00Z"
    })
    void findsTheNextTimeAfterAThursday(String expression, Instant next) throws Exception {
        assertThat(CronRepetition.of(expression, "UTC")
                        .nextAfter(Instant.parse("2030-01-31T12:00:00Z").toEpochMilli()))
                .hasValue(next.toEpochMilli());
    }

    @SeededTest(rounds = 3, longRounds = 100)
    void agreesWithAScanOfEveryHour(int repetition) throws Exception {
        Random random = Seeds.random("CronRepetitionTest", repetition);
        for (int round = 0; round < 100; round++) {
            Set<Integer> hours = new HashSet<>();
            Set<Integer> months = new HashSet<>();
            Set<Integer> days = new HashSet<>();
            String expression = (random.nextBoolean() ? "0 " : "0 0 ") + field(random, 0, 23, List.of(), hours) + " * "
                    + field(random, 1, 12, MONTHS, months) + " " + field(random, 0, 6, DAYS, days);
            ZonedDateTime time = ZonedDateTime.parse("2030-01-01T00:00Z").plusHours(random.nextInt(20_000));
            for (int step = 0; step < 10; step++) {
                ZonedDateTime from = time;
                do {
                    time = time.plusHours(1);
                } while (!(hours.contains(time.getHour())
                        && months.contains(time.getMonthValue())
                        && days.contains(time.getDayOfWeek().getValue() % 7)));

                assertThat(CronRepetition.of(expression, "UTC")
                                .nextAfter(from.toInstant().toEpochMilli()))
                        .as("%s after %s", expression, from)
                        .hasValue(time.toInstant().toEpochMilli());
            }
        }
    }

    /** Returns a random list of ranges, and adds the values that it matches to {@code values}. */
    private static String field(Random random, int min, int max, List<String> names, Set<Integer> values) {
        List<String> items = new ArrayList<>();
        for (int count = 1 + random.nextInt(2); count > 0; count--) {
            int first = random.nextInt(min, max + 1);
            int step = random.nextBoolean() ? 1 : 2 + random.nextInt(2);
            int last = first;
            values.add(first);
            for (int distance = 1, length = random.nextInt(max - min + 1); distance <= length; distance++) {
                last = last == max ? min : last + 1;
                if (distance % step == 0) {
                    values.add(last);
                }
            }
            String range = names.isEmpty() || random.nextBoolean()
                    ? first + "-" + last
                    : names.get(first) + "-" + names.get(last);
            items.add(step == 1 ? range : range + "/" + step);
        }
        return String.join(",", items);
    }
}
