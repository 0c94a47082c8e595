package io.millrace.cli.terminal;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import picocli.CommandLine.TypeConversionException;

/** Parses durations from the command line. */
public final class DurationText {
    private DurationText() {}

    /** Reads {@code 30s}, {@code 15m}, {@code 12h}, {@code 7d}, or ISO-8601 such as {@code PT1H30M}. */
    public static Duration parse(String text) {
        String iso = text.toUpperCase(Locale.ROOT);
        if (iso.matches("[0-9]+D")) {
            iso = "P" + iso;
        } else if (iso.matches("([0-9]+[HMS])+")) {
            iso = "PT" + iso;
        }
        try {
            return Duration.parse(iso);
        } catch (DateTimeParseException notOne) {
            throw new TypeConversionException("'" + text + "' is not a duration such as 30m, 12h, 7d or PT1H30M");
        }
    }
}
