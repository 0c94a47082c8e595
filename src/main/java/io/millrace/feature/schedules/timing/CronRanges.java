package io.millrace.feature.schedules.timing;

import io.millrace.log.record.delay.TimeText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the values, ranges and steps of a cron expression, and rewrites its ranges into lists. The parser rejects or misreads those that wrap around, such as
 * {@code NOV-FEB}, and those of weekdays, where Sunday is both 0 and 7. Invalid text is left for the parser to report. Stateless.
 */
final class CronRanges {
    private static final Pattern RANGE = Pattern.compile("(\\w{1,3})-(\\w{1,3})(?:/([1-9]\\d?))?");
    private static final Pattern ITEM = Pattern.compile("(?:\\*|(?=/)|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/(0?[1-9]\\d?))?");

    static final Field MINUTE = new Field(0, 59, 60, List.of());
    static final Field HOUR = new Field(0, 23, 24, List.of());
    static final Field DAY = new Field(1, 31, 31, List.of());
    static final Field MONTH = new Field(
            1, 12, 12, List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"));
    static final Field WEEKDAY = new Field(0, 7, 7, List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"));
    private static final List<Field> FIELDS = List.of(MINUTE, MINUTE, HOUR, DAY, MONTH, WEEKDAY);

    /** A field's bounds, the number of its distinct values, and their names from {@code min} on. */
    record Field(int min, int max, int period, List<String> names) {
        /** Returns -1 if the text is not a value of this field. */
        int valueOf(String text) {
            int value = TimeText.isNumber(text)
                    ? Integer.parseInt(text)
                    : min + names.indexOf(text.toUpperCase(Locale.ROOT));
            return value < min || value > max ? -1 : value;
        }

        /** Returns empty unless the item is {@code *}, a value or a range, each with an optional step. */
        Optional<BitSet> valuesOf(String item) {
            Matcher parts = ITEM.matcher(item);
            if (!parts.matches()) {
                return Optional.empty();
            }
            int first = parts.group(1) == null ? min : valueOf(parts.group(1));
            boolean open = parts.group(1) == null || parts.group(3) != null;
            int last = parts.group(2) != null ? valueOf(parts.group(2)) : open ? max : first;
            if (first < 0 || last < 0) {
                return Optional.empty();
            }
            if (open && parts.group(2) == null) {
                first = min + (first - min) % period; // A step from Sunday starts the week, also as 7/2.
            }
            int end = last < first ? last + period : last;
            int step = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
            BitSet values = new BitSet();
            for (int value = first; value <= end; value += step) {
                values.set(min + (value - min) % period);
            }
            return Optional.of(values);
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
        return field.valuesOf(item)
                .filter(_ -> RANGE.matcher(item).matches())
                .map(values -> values.stream().mapToObj(Integer::toString).collect(Collectors.joining(",")))
                .orElse(item);
    }
}
