package io.millrace.feature.iceberg.runtime;

/**
 * The progress of a topic's table, as used by retention. Immutable.
 *
 * @param endOffset the first offset that is not in the table, as known to this broker
 * @param isLowOnSpace whether the local disk is so low on space that no segments are held for the table
 */
public record TableWatermark(long endOffset, boolean isLowOnSpace) {
    /** A table is assumed to be empty until its progress is known. */
    public static final TableWatermark UNKNOWN = new TableWatermark(0, false);
}
