package io.millrace.log.record.delay;

import io.millrace.common.Clock;
import io.millrace.common.text.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;

/** Parses the times and durations in headers. Fractions of a millisecond are rounded up, so nothing is early. Stateless. */
public final class TimeText {
    /** Earlier times are in 1973 or before if they are milliseconds, and until the year 5138 if they are seconds. */
    private static final long MIN_EPOCH_MS = 100_000_000_000L;

    /** Later times are after the year 5138. The limit also keeps sums of times and durations from overflowing. */
    private static final long MAX_MS = 100_000_000_000_000L;

    private TimeText() {}

    /** Parses milliseconds since the epoch, or an RFC 3339 time. */
    public static long timeMs(String header, String text) throws InvalidHeaderException {
        if (isNumber(text)) {
            long timeMs = number(text);
            if (timeMs < MIN_EPOCH_MS) {
                throw new InvalidHeaderException(
                        header,
                        text,
                        "is too small for milliseconds since the epoch. If it is in seconds, multiply it by 1000."
                                + (header.equals(DelayHeaders.AT) ? " For a delay, use deliver-after." : ""));
            }
            if (timeMs > MAX_MS) {
                throw new InvalidHeaderException(
                        header,
                        text,
                        "is too large for milliseconds since the epoch. If it is in microseconds or nanoseconds, convert it to milliseconds.");
            }
            return timeMs;
        }
        try {
            Instant time = OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
            return Math.min(MAX_MS, time.plusNanos(Clock.NANOS_PER_MS - 1).toEpochMilli());
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new InvalidHeaderException(
                    header,
                    text,
                    "is not a time. Use milliseconds since the epoch, or RFC 3339 with a UTC offset, such as 2030-01-31T09:00:00Z.");
        }
    }

    /** Parses milliseconds, a number with a unit, or an ISO 8601 duration. */
    public static long durationMs(String header, String text) throws InvalidHeaderException {
        if (isNumber(text)) {
            return Math.min(MAX_MS, number(text));
        }
        Duration duration = Durations.parse(text)
                .orElseThrow(() -> new InvalidHeaderException(
                        header,
                        text,
                        "is not a duration. Use a whole number of milliseconds, or units as in " + Durations.EXAMPLES
                                + "."));
        if (duration.isNegative()) {
            throw new InvalidHeaderException(header, text, "is negative. Use a duration of 0 or more.");
        }
        // A produce response cannot carry a warning.
        Optional<String> warning = Durations.warning(text);
        if (warning.isPresent()) {
            throw new InvalidHeaderException(header, text, "is ambiguous: " + warning.get());
        }
        return Math.min(MAX_MS, duration.toMillis());
    }

    public static boolean isNumber(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) < '0' || text.charAt(index) > '9') {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** Parses digits, saturating at the largest long. */
    public static long number(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException tooLarge) {
            return Long.MAX_VALUE;
        }
    }
}
