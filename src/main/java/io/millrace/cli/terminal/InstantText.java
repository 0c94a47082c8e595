package io.millrace.cli.terminal;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import picocli.CommandLine.TypeConversionException;

/** Parses the times of all commands: {@code @} and epoch milliseconds, ISO 8601, or a duration from now. Stateless. */
public final class InstantText {
    /** The forms of a past time, for help texts. */
    public static final String FORMS =
            "a duration before now such as 1d, a date or time such as 2026-01-31T12:00:00Z, or @<epoch milliseconds>";

    /** A date, or a date and time with an optional UTC offset. The default is the local time zone. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .optionalStart()
            .appendLiteral('T')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffsetId()
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private InstantText() {}

    /** Reads a duration as the time that long before {@code nowMs}, but not before the epoch. */
    public static Instant past(String text, long nowMs) {
        if (!isDuration(text)) {
            return absolute(text);
        }
        Duration age = DurationText.parse(text);
        return age.compareTo(Duration.ofMillis(nowMs)) > 0
                ? Instant.EPOCH
                : Instant.ofEpochMilli(nowMs).minus(age);
    }

    /** Reads a duration as the time that long after {@code nowMs}. */
    public static Instant future(String text, long nowMs) {
        return isDuration(text) ? Instant.ofEpochMilli(nowMs).plus(DurationText.parse(text)) : absolute(text);
    }

    private static boolean isDuration(String text) {
        return text.matches("(?i)[\\d.]+ ?[a-z].*|PT?\\d[^-]*");
    }

    private static Instant absolute(String text) {
        if (text.matches("@\\d{1,18}")) {
            return Instant.ofEpochMilli(Long.parseLong(text.substring(1)));
        }
        try {
            TemporalAccessor time =
                    TIME.parseBest(text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from, LocalDate::from);
            if (time instanceof OffsetDateTime exact) {
                return exact.toInstant();
            }
            LocalDateTime local = time instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(time);
            return local.atZone(ZoneId.systemDefault()).toInstant();
        } catch (DateTimeParseException noTime) {
            throw new TypeConversionException(
                    "'" + text
                            + "' is not a duration such as 1d, a timestamp such as 2026-01-31T12:00:00Z, or @<epoch milliseconds>");
        }
    }
}
