package io.millrace.common.text;

import java.util.List;
import java.util.Locale;

/** Formats numbers for human-readable messages: {@code 1,234}, {@code 2 days 3 h}. Stateless. */
public final class Amounts {
    private static final int MAX_LISTED = 20;
    private static final long[] SIZES_MS = {86_400_000, 3_600_000, 60_000, 1_000};
    private static final String[] UNITS = {"day", "h", "min", "s"};
    private static final String[] BYTE_UNITS = {"B", "KB", "MB", "GB", "TB"};

    private Amounts() {}

    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** For example {@code 1 partition}, {@code 1,024 records}. */
    public static String count(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Formats a count of a noun with an irregular plural: {@code 2 copies}. */
    public static String count(long count, String one, String many) {
        return count(count) + " " + (count == 1 ? one : many);
    }

    /** Lists the first few names, and counts the others. */
    public static String names(List<String> names) {
        String more = names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "";
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED))) + more;
    }

    /** For example {@code 900 B}, {@code 12 KB}, {@code 1.5 GB}, in units of 1,024. */
    public static String bytes(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1_024 && unit < BYTE_UNITS.length - 1) {
            value /= 1_024;
            unit++;
        }
        return String.format(Locale.ROOT, unit > 0 && value < 10 ? "%.1f %s" : "%,.0f %s", value, BYTE_UNITS[unit]);
    }

    /** Formats a duration in its largest unit, adding the next smaller unit if the leading value is less than ten. */
    public static String duration(long ms) {
        for (int unit = 0; unit < UNITS.length; unit++) {
            long whole = ms / SIZES_MS[unit];
            if (whole > 0) {
                long rest = unit + 1 < UNITS.length ? ms % SIZES_MS[unit] / SIZES_MS[unit + 1] : 0;
                String first = unit == 0 ? count(whole, UNITS[unit]) : whole + " " + UNITS[unit];
                return whole >= 10 || rest == 0 ? first : first + " " + rest + " " + UNITS[unit + 1];
            }
        }
        return Math.max(0, ms) + " ms";
    }
}
