package io.millrace.cli.client;

import io.millrace.cli.terminal.DurationText;
import io.millrace.common.EpochSeconds;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Where reading starts in each partition. */
public sealed interface StartPosition {
    /** A date, or a date and time with an optional UTC offset. The default is the local time zone. */
    DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .optionalStart()
            .appendLiteral('T')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffsetId()
            .toFormatter(Locale.ROOT);

    /** The earliest record. */
    record Beginning() implements StartPosition {}

    /** After the last record. */
    record End() implements StartPosition {}

    /** A given offset. */
    record At(long offset) implements StartPosition {

        /** Returns a question for the user if the offset could be a time since the epoch. */
        public Optional<String> timestampQuestion() {
            return EpochSeconds.asTime(offset)
                    .map(time -> "Did you mean the time " + time + "? Write it as @" + time.toEpochMilli() + ".");
        }
    }

    /** The first record with at least this timestamp. */
    record Since(long timestampMs) implements StartPosition {}

    /** The given number of records before the end. */
    record Last(long count) implements StartPosition {}

    /** Reads {@code beginning}, {@code end}, an offset, {@code @} and epoch milliseconds, or an ISO-8601 time. */
    static StartPosition parse(String text) {
        if (text.equals("beginning") || text.equals("earliest")) {
            return new Beginning();
        }
        if (text.equals("end") || text.equals("latest")) {
            return new End();
        }
        if (text.matches("\\d{1,18}")) {
            return new At(Long.parseLong(text));
        }
        if (text.matches("@\\d{1,18}")) {
            return new Since(Long.parseLong(text.substring(1)));
        }
        return new Since(instant(text).toEpochMilli());
    }

    /** Like {@link #parse(String)}, and also reads a duration before {@code nowMs}, such as {@code 10m}. */
    static StartPosition parse(String text, long nowMs) {
        if (!text.matches("(?i)[\\d.]+ ?[a-z].*|PT?\\d[^-]*")) {
            return parse(text);
        }
        Duration age = DurationText.parse(text);
        return new Since(age.compareTo(Duration.ofMillis(nowMs)) > 0 ? 0 : nowMs - age.toMillis());
    }

    private static Instant instant(String text) {
        try {
            TemporalAccessor time = TIME.parseBest(text, OffsetDateTime::from, LocalDateTime::from, LocalDate::from);
            if (time instanceof OffsetDateTime exact) {
                return exact.toInstant();
            }
            LocalDateTime local = time instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(time);
            return local.atZone(ZoneId.systemDefault()).toInstant();
        } catch (DateTimeParseException noTime) {
            throw new TypeConversionException(
                    "'" + text + "' is not beginning, end, an offset, @<epoch milliseconds>, or a timestamp such as"
                            + " 2026-01-31T12:00:00Z");
        }
    }

    /** The Picocli converter for {@link #parse}. */
    final class Converter implements ITypeConverter<StartPosition> {
        @Override
        public StartPosition convert(String text) {
            return parse(text);
        }
    }
}
