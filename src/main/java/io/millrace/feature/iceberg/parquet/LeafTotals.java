package io.millrace.feature.iceberg.parquet;

import io.millrace.feature.iceberg.table.DataFile.ColumnMetrics;

/** Accumulates a column's metrics across the row groups of a file. Confined to its file. */
final class LeafTotals {
    private final boolean isRepeated;
    private final Bounds bounds;
    private long sizeBytes;
    private long valueCount;
    private long nullCount;

    LeafTotals(Leaf leaf) {
        this.isRepeated = leaf.maxRepetition() > 0;
        this.bounds = Bounds.of(leaf);
    }

    void add(long moreBytes, long moreValues, long moreNulls, Bounds found) {
        sizeBytes += moreBytes;
        valueCount += moreValues;
        nullCount += moreNulls;
        bounds.merge(found);
    }

    /** Values inside lists and maps do not correspond to rows, so their counts and bounds are of no use to queries. */
    ColumnMetrics metrics() {
        return isRepeated
                ? new ColumnMetrics(sizeBytes, -1, -1, -1, null, null)
                : new ColumnMetrics(
                        sizeBytes, valueCount, nullCount, bounds.nanCount(), bounds.lowerBound(), bounds.upperBound());
    }
}
