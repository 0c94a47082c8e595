package io.millrace.feature.schedules.timing;

import io.millrace.log.record.delay.TimeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rewrites the ranges of a cron expression into lists. The parser rejects or misreads those that wrap around, such as
 * {@code NOV-FEB}, and those of weekdays, where Sunday is both 0 and 7. Invalid text is left for the parser to report. Stateless.
 */
final class CronRanges {
    private static final Pattern RANGE = Pattern.compile("(\\w{1,3})-(\\w{1,3})(?:/([1-9]\\d?))?");
    private static final Field WEEKDAY = new Field(0, 7, 7, List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"));
    private static final List<Field> FIELDS = List.of(
            new Field(0, 59, 60, List.of()),
            new Field(0, 59, 60, List.of()),
            new Field(0, 23, 24, List.of()),
            new Field(1, 31, 31, List.of()),
            new Field(
                    1,
                    12,
                    12,
                    List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC")),
            WEEKDAY);

    /** A field's bounds, the number of its distinct values, and their names from {@code min} on. */
    private record Field(int min, int max, int period, List<String> names) {
        /** Returns -1 if the text is not a value of this field. */
        int valueOf(String text) {
            int value = TimeText.isNumber(text)
                    ? Integer.parseInt(text)
                    : min + names.indexOf(text.toUpperCase(Locale.ROOT));
            return value < min || value > max ? -1 : value;
        }
    }

    private CronRanges() {}

    /** Joins the fields of an expression, of which the last is the day of the week. */
    static String expand(String[] fields) {
        List<String> expanded = new ArrayList<>();
        for (int index = 0; index < fields.length; index++) {
            Field field = FIELDS.get(FIELDS.size() - fields.length + index);
            expanded.add(Stream.of(fields[index].split(",", -1))
                    .map(item -> expand(item, field))
                    .collect(Collectors.joining(",")));
        }
        return String.join(" ", expanded);
    }

    private static String expand(String item, Field field) {
        Matcher range = RANGE.matcher(item);
        if (!range.matches()) {
            return item;
        }
        int first = field.valueOf(range.group(1));
        int last = field.valueOf(range.group(2));
        if (first < 0 || last < 0) {
            return item;
        }
        int end = last < first ? last + field.period() : last;
        int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
        return IntStream.iterate(first, value -> value <= end, value -> value + step)
                .map(value -> field.min() + (value - field.min()) % field.period())
                .distinct()
                .sorted()
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
    }
}
