package io.millrace.feature.schedules.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares every form of cron expression with a matcher that tests each minute. */
class CronMatcherTest {
    private static final List<String> MONTHS =
            List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
    private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN");
    private static final int SEARCHED_YEARS = 9;

    private Random random = new Random(0);

    /** A field or one of its items, and its meaning. */
    private record Part<T>(String text, Predicate<T> matches) {
        <U> Part<U> of(Function<U, T> value) {
            return new Part<>(text, each -> matches.test(value.apply(each)));
        }
    }

    @SeededTest(rounds = 1, longRounds = 100)
    void agreesWithAMatcherThatTestsEachMinute(int repetition) throws Exception {
        random = Seeds.random("CronMatcherTest", repetition);
        for (int round = 0; round < 100; round++) {
            compare(random.nextInt(3) > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 9 5L * *", "0 0 9 * * L"})
    void reportsWhatTheLibraryMisreadsButStillLoadsIt(String expression) throws Exception {
        CronRepetition stored = CronRepetition.of(expression, "UTC");

        assertThat(stored.unsupported()).get().asString().contains(expression, "not supported");
        assertThat(stored.nextAfter(1_900_000_000_000L)).isPresent();
    }

    private void compare(boolean sixFields) throws Exception {
        Part<Integer> second =
                sixFields ? field(() -> plain(0, 59, 60, List.of())) : new Part<>("", value -> value == 0);
        Part<Integer> minute = field(() -> plain(0, 59, 60, List.of()));
        Part<Integer> hour = field(() -> plain(0, 23, 24, List.of()));
        Part<LocalDate> day = field(() -> sixFields && random.nextBoolean()
                ? specialDay()
                : plain(1, 31, 31, List.of()).of(LocalDate::getDayOfMonth));
        Part<Integer> month = field(() -> plain(1, 12, 12, MONTHS));
        Part<LocalDate> weekday = field(() -> sixFields && random.nextBoolean()
                ? specialWeekday()
                : plain(0, 7, 7, DAYS).of(date -> date.getDayOfWeek().getValue() % 7));
        boolean either = !sixFields && isRestricted(day) && isRestricted(weekday);
        Predicate<LocalDate> days =
                either ? day.matches().or(weekday.matches()) : day.matches().and(weekday.matches());
        String expression = String.join(
                        " ", second.text(), minute.text(), hour.text(), day.text(), month.text(), weekday.text())
                .strip();
        CronRepetition cron =
                CronRepetition.of(random.nextInt(5) == 0 ? expression.toLowerCase(Locale.ROOT) : expression, "UTC");
        assertThat(cron.unsupported()).isEmpty();

        LocalDateTime from = LocalDateTime.of(2030, 1, 1, 0, 0).plusSeconds(random.nextInt(100_000_000));
        for (int step = 0; step < 8; step++) {
            LocalDateTime after = from;
            LocalDate end = after.toLocalDate().plusYears(SEARCHED_YEARS);
            LocalDateTime expected = end.atStartOfDay();
            search:
            for (LocalDate date = after.toLocalDate(); date.isBefore(end); date = date.plusDays(1)) {
                boolean dayMatches = month.matches().test(date.getMonthValue()) && days.test(date);
                for (int at = 0; dayMatches && at < 24 * 60; at++) {
                    boolean minuteMatches =
                            hour.matches().test(at / 60) && minute.matches().test(at % 60);
                    for (int seconds = 0; minuteMatches && seconds < 60; seconds++) {
                        LocalDateTime time = date.atTime(at / 60, at % 60, seconds);
                        if (second.matches().test(seconds) && time.isAfter(after)) {
                            expected = time;
                            break search;
                        }
                    }
                }
            }
            long endMs = millis(end.atStartOfDay());
            long nextMs = cron.nextAfter(millis(after)).orElse(endMs);
            LocalDateTime next = LocalDateTime.ofEpochSecond(Math.min(nextMs, endMs) / 1_000, 0, ZoneOffset.UTC);
            assertThat(next).as("%s after %s", expression, after).isEqualTo(expected);
            if (expected.toLocalDate().equals(end)) {
                break;
            }
            from = random.nextBoolean() ? expected : expected.toLocalDate().atTime(23, 59, 59);
        }
    }

    private static long millis(LocalDateTime time) {
        return time.toInstant(ZoneOffset.UTC).toEpochMilli();
    }

    private static boolean isRestricted(Part<?> field) {
        return !field.text().equals("*") && !field.text().equals("*/1");
    }

    private <T> Part<T> field(Supplier<Part<T>> item) {
        if (random.nextInt(5) < 2) {
            return new Part<>("*", _ -> true);
        }
        List<Part<T>> items = Stream.generate(item)
                .limit(1 + random.nextInt(2) * random.nextInt(3))
                .toList();
        return new Part<>(
                String.join(",", items.stream().map(Part::text).toList()),
                value -> items.stream().anyMatch(each -> each.matches().test(value)));
    }

    /** @param period the number of distinct values. Sunday has two numbers */
    private Part<Integer> plain(int min, int max, int period, List<String> names) {
        int first = random.nextInt(min, max + 1);
        int last = random.nextInt(min, max + 1);
        int step = random.nextInt(1, Math.min(period, 20));
        boolean named = !names.isEmpty() && random.nextBoolean() && first < min + period && last < min + period;
        String from = named ? names.get(first - min) : Integer.toString(first);
        String range = from + "-" + (named ? names.get(last - min) : Integer.toString(last));
        int end = last < first ? last + period : last;
        return switch (random.nextInt(7)) {
            case 0 -> values("*/" + step, min, max, step, min, period);
            case 1 -> values(from + "/" + step, min + (first - min) % period, max, step, min, period);
            case 2 -> values(range, first, end, 1, min, period);
            case 3 -> values(range + "/" + step, first, end, step, min, period);
            case 4 ->
                random.nextInt(5) == 0
                        ? values("*", min, max, 1, min, period)
                        : values(from, first, first, 1, min, period);
            default -> values(from, first, first, 1, min, period);
        };
    }

    private static Part<Integer> values(String text, int first, int last, int step, int min, int period) {
        Set<Integer> values = new HashSet<>();
        for (int value = first; value <= last; value += step) {
            values.add(min + (value - min) % period);
        }
        return new Part<>(text, values::contains);
    }

    private Part<LocalDate> specialDay() {
        int day = random.nextInt(1, 32);
        int before = random.nextInt(1, 31);
        return switch (random.nextInt(4)) {
            case 0 -> new Part<>("L", date -> date.getDayOfMonth() == date.lengthOfMonth());
            case 1 -> new Part<>("L-" + before, date -> date.getDayOfMonth() == date.lengthOfMonth() - before);
            case 2 -> new Part<>("LW", date -> isNearestWorkday(date, date.lengthOfMonth()));
            default -> new Part<>(day + "W", date -> day <= date.lengthOfMonth() && isNearestWorkday(date, day));
        };
    }

    private static boolean isNearestWorkday(LocalDate date, int day) {
        return Math.abs(date.getDayOfMonth() - day) <= 2
                && IntStream.rangeClosed(1, date.lengthOfMonth())
                        .mapToObj(date::withDayOfMonth)
                        .filter(each -> each.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0)
                        .min(Comparator.comparingInt(each -> Math.abs(each.getDayOfMonth() - day)))
                        .orElseThrow()
                        .equals(date);
    }

    private Part<LocalDate> specialWeekday() {
        int weekday = random.nextInt(8);
        int week = random.nextInt(1, 6);
        String name = random.nextBoolean() ? DAYS.get(weekday) : Integer.toString(weekday);
        Predicate<LocalDate> onDay = date -> date.getDayOfWeek().getValue() % 7 == weekday % 7;
        return random.nextBoolean()
                ? new Part<>(weekday + "L", onDay.and(date -> date.getDayOfMonth() + 7 > date.lengthOfMonth()))
                : new Part<>(name + "#" + week, onDay.and(date -> (date.getDayOfMonth() + 6) / 7 == week));
    }
}
