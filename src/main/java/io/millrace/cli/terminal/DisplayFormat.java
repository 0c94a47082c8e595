package io.millrace.cli.terminal;

import io.millrace.common.text.Amounts;
import java.util.List;
import java.util.Locale;

/** Formats numbers and lists for display. */
public final class DisplayFormat {
    private static final String[] BYTE_UNITS = {"B", "KB", "MB", "GB", "TB"};

    private DisplayFormat() {}

    /** For example {@code 1 partition}, {@code 1,024 records}. */
    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    /** Joins names with commas. A long list is truncated and followed by the number of omitted names. */
    public static String names(List<String> names) {
        return Amounts.names(names);
    }

    /** For example {@code 96.4 MB}, in powers of 1024 like the sizes that options and configs accept. */
    public static String bytes(double bytes) {
        return scaled(bytes, 1024);
    }

    /** Like {@link #bytes}, but in powers of 1000, as benchmark results are usually given. */
    public static String decimalBytes(double bytes) {
        return scaled(bytes, 1000);
    }

    private static String scaled(double bytes, int base) {
        double rest = bytes;
        int unit = 0;
        while (rest >= base && unit < BYTE_UNITS.length - 1) {
            rest /= base;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", rest, BYTE_UNITS[unit]);
    }
}
