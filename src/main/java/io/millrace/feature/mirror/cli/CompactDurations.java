package io.millrace.feature.mirror.cli;

/** Formats durations compactly for tables. Stateless. */
final class CompactDurations {
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;
    private static final long DAY = 86_400;

    private CompactDurations() {}

    /** For example {@code 12 s}, {@code 3 min}, {@code 2 h 10 min}, {@code 4 d 3 h}. */
    static String of(long seconds) {
        if (seconds < 2 * MINUTE) {
            return seconds + " s";
        }
        if (seconds < 2 * HOUR) {
            return seconds / MINUTE + " min";
        }
        return seconds < 2 * DAY
                ? seconds / HOUR + " h " + seconds % HOUR / MINUTE + " min"
                : seconds / DAY + " d " + seconds % DAY / HOUR + " h";
    }

    /** Formats a time lag. Less than a second is negligible. */
    static String formatLag(long ms) {
        return ms < 1_000 ? "0 s" : of(ms / 1_000);
    }
}
