package io.millrace.feature.iceberg.table.rows;

/** Converts record timestamps, which producers can set to any value, to microseconds. Stateless. */
final class RecordTimestamps {
    private static final long MICROS_IN_MS = 1_000;
    private static final long MOST_MS = Long.MAX_VALUE / MICROS_IN_MS;

    private RecordTimestamps() {}

    /** Returns whether the timestamp fits in a microsecond column. */
    static boolean fits(long timestampMs) {
        return Math.abs(timestampMs) <= MOST_MS && timestampMs != Long.MIN_VALUE;
    }

    /** Converts to microseconds. Out-of-range values are clamped, because rejected records need a timestamp too. */
    static long microsOf(long timestampMs) {
        return Math.max(-MOST_MS, Math.min(MOST_MS, timestampMs)) * MICROS_IN_MS;
    }
}
