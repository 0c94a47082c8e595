package io.millrace.cli.terminal;

import java.util.List;
import java.util.Locale;

/** Formats numbers and lists for display. */
public final class DisplayFormat {
    private static final String[] BYTE_UNITS = {"B", "KB", "MB", "GB", "TB"};

    private static final int MAX_LISTED = 20;

    private DisplayFormat() {}

    /** For example {@code 1 partition}, {@code 1,024 records}. */
    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    /** Joins names with commas. A long list is truncated and followed by the number of omitted names. */
    public static String names(List<String> names) {
        String more = names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "";
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED))) + more;
    }

    /** For example {@code 96.4 MB}; powers of 1000, as throughput is usually given. */
    public static String bytes(double bytes) {
        double rest = bytes;
        int unit = 0;
        while (rest >= 1000 && unit < BYTE_UNITS.length - 1) {
            rest /= 1000;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", rest, BYTE_UNITS[unit]);
    }
}
