package io.millrace.feature.iceberg.table.rows;

/** Converts record timestamps, which producers can set to any value, to microseconds. Stateless. */
final class RecordTimestamps {
    private static final long MICROS_IN_MS = 1_000;
    private static final long MAX_MS = Long.MAX_VALUE / MICROS_IN_MS;

    private RecordTimestamps() {}

    /** Returns whether the timestamp fits in a microsecond column. */
    static boolean isInRange(long timestampMs) {
        return Math.abs(timestampMs) <= MAX_MS && timestampMs != Long.MIN_VALUE;
    }

    /** Converts to microseconds. Out-of-range values are clamped, because rejected records need a timestamp too. */
    static long microsOf(long timestampMs) {
        return Math.max(-MAX_MS, Math.min(MAX_MS, timestampMs)) * MICROS_IN_MS;
    }
}
