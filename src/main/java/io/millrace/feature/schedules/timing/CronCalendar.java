package io.millrace.feature.schedules.timing;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.BitSet;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The local times that match a cron expression. The library drops items from some lists, such as {@code 15,L}, and throws for days
 * such as {@code 31W}. Immutable.
 */
final class CronCalendar {
    /** February 29 falls on each weekday within 40 years. */
    private static final int SEARCHED_YEARS = 41;

    private static final Pattern BEFORE_LAST = Pattern.compile("L(?:-([12]?\\d|30))?");
    private static final Pattern WORKDAY = Pattern.compile("(\\d\\d?)W");
    private static final Pattern NTH_WEEKDAY = Pattern.compile("(\\w{1,3})(?:L|#([1-5]))");

    private final BitSet seconds;
    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet months;
    private final Predicate<LocalDate> days;

    /** An item that has no defined meaning in its field. */
    static final class UnsupportedItemException extends Exception {
        UnsupportedItemException(String item) {
            super("has the item '" + item
                    + "', which is not supported there. Use *, a value or a range, each with an optional step."
                    + " A day of the month can also be L, L-2, LW or 15W, and a day of the week 5L or 5#2.");
        }
    }

    /** @param fields five fields, or six that start with the second */
    CronCalendar(String[] fields) throws UnsupportedItemException {
        int first = fields.length - 5;
        seconds = values(first == 0 ? "0" : fields[0], CronRanges.MINUTE);
        minutes = values(fields[first], CronRanges.MINUTE);
        hours = values(fields[first + 1], CronRanges.HOUR);
        months = values(fields[first + 3], CronRanges.MONTH);
        String day = fields[first + 2];
        String weekday = fields[first + 4];
        Predicate<LocalDate> inMonth =
                anyOf(day.equals("?") && !weekday.equals("?") ? "*" : day, CronCalendar::dayOfMonth);
        Predicate<LocalDate> inWeek = anyOf(weekday.equals("?") ? "*" : weekday, CronCalendar::dayOfWeek);
        // Five fields follow Unix cron, and six follow Spring.
        days = first == 0 && isRestricted(day) && isRestricted(weekday) ? inMonth.or(inWeek) : inMonth.and(inWeek);
    }

    private static boolean isRestricted(String field) {
        return !field.equals("*") && !field.equals("*/1");
    }

    private static BitSet values(String list, CronRanges.Field field) throws UnsupportedItemException {
        BitSet values = new BitSet();
        for (String item : list.split(",", -1)) {
            values.or(field.valuesOf(item).orElseThrow(() -> new UnsupportedItemException(item)));
        }
        return values;
    }

    private static Predicate<LocalDate> anyOf(String list, Function<String, Optional<Predicate<LocalDate>>> parser)
            throws UnsupportedItemException {
        Predicate<LocalDate> any = _ -> false;
        for (String item : list.split(",", -1)) {
            any = any.or(
                    parser.apply(item.toUpperCase(Locale.ROOT)).orElseThrow(() -> new UnsupportedItemException(item)));
        }
        return any;
    }

    private static Optional<Predicate<LocalDate>> dayOfMonth(String item) {
        Matcher last = BEFORE_LAST.matcher(item);
        if (last.matches()) {
            int before = last.group(1) == null ? 0 : Integer.parseInt(last.group(1));
            return Optional.of(date -> date.getDayOfMonth() == date.lengthOfMonth() - before);
        }
        if (item.equals("LW")) {
            return Optional.of(date -> isNearestWorkday(date, date.lengthOfMonth()));
        }
        Matcher workday = WORKDAY.matcher(item);
        if (workday.matches()) {
            int day = CronRanges.DAY.valueOf(workday.group(1));
            return day < 0 ? Optional.empty() : Optional.of(date -> isNearestWorkday(date, day));
        }
        return CronRanges.DAY.valuesOf(item).map(values -> date -> values.get(date.getDayOfMonth()));
    }

    /** The nearest day from Monday to Friday is never in another month. */
    private static boolean isNearestWorkday(LocalDate date, int day) {
        if (day > date.lengthOfMonth()) {
            return false;
        }
        DayOfWeek weekday = date.withDayOfMonth(day).getDayOfWeek();
        int nearest = switch (weekday) {
            case SATURDAY -> day == 1 ? day + 2 : day - 1;
            case SUNDAY -> day == date.lengthOfMonth() ? day - 2 : day + 1;
            default -> day;
        };
        return date.getDayOfMonth() == nearest;
    }

    private static Optional<Predicate<LocalDate>> dayOfWeek(String item) {
        Matcher nth = NTH_WEEKDAY.matcher(item);
        Optional<Predicate<LocalDate>> weekdays = CronRanges.WEEKDAY
                .valuesOf(nth.matches() ? nth.group(1) : item)
                .map(values -> date -> values.get(date.getDayOfWeek().getValue() % 7));
        if (!nth.matches()) {
            return weekdays;
        }
        if (nth.group(2) == null) {
            return weekdays.map(on -> on.and(date -> date.plusWeeks(1).getMonth() != date.getMonth()));
        }
        int week = Integer.parseInt(nth.group(2));
        return weekdays.map(on -> on.and(date -> Math.ceilDiv(date.getDayOfMonth(), 7) == week));
    }

    /** Returns the first matching second after a time. */
    Optional<LocalDateTime> next(LocalDateTime after) {
        LocalDateTime from = after.plusSeconds(1);
        LocalDate start = from.toLocalDate();
        LocalDate end = start.plusYears(SEARCHED_YEARS);
        for (LocalDate date = start; date.isBefore(end); date = date.plusDays(1)) {
            if (months.get(date.getMonthValue()) && days.test(date)) {
                Optional<LocalTime> time = firstTime(date.equals(start) ? from.toLocalTime() : LocalTime.MIDNIGHT);
                if (time.isPresent()) {
                    return time.map(date::atTime);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<LocalTime> firstTime(LocalTime from) {
        for (int hour = hours.nextSetBit(from.getHour()); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
            boolean sameHour = hour == from.getHour();
            int minute = minutes.nextSetBit(sameHour ? from.getMinute() : 0);
            for (; minute >= 0; minute = minutes.nextSetBit(minute + 1)) {
                int second = seconds.nextSetBit(sameHour && minute == from.getMinute() ? from.getSecond() : 0);
                if (second >= 0) {
                    return Optional.of(LocalTime.of(hour, minute, second));
                }
            }
        }
        return Optional.empty();
    }
}
