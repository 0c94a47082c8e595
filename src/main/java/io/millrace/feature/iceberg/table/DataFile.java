package io.millrace.feature.iceberg.table;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A finished data file, as described in a manifest. Immutable.
 *
 * @param name the name assigned by {@link DataFileFactory}
 * @param metrics the column metrics by column ID; some columns may have none
 * @param splitOffsets the start positions of the row groups, in order
 */
public record DataFile(
        String name, long sizeBytes, long rowCount, Map<Integer, ColumnMetrics> metrics, List<Long> splitOffsets) {
    public DataFile {
        metrics = Map.copyOf(metrics);
        splitOffsets = List.copyOf(splitOffsets);
    }

    /** Returns the largest record timestamp in the file, or the maximum value if it is unknown. */
    public long newestMicros() {
        ColumnMetrics times = metrics.get(TableColumns.TIMESTAMP_ID);
        return times == null || times.upperBound() == null
                ? Long.MAX_VALUE
                : times.upperBound().duplicate().order(ByteOrder.LITTLE_ENDIAN).getLong(0);
    }

    /**
     * The metrics of one column in a file. A count is -1 where it does not apply: inside lists and maps, and the NaN
     * count of non-floating-point columns.
     *
     * @param sizeBytes the compressed size in the file
     * @param valueCount includes nulls and NaNs
     * @param lowerBound the lower bound in Iceberg's single-value serialization; null if unknown
     * @param upperBound the upper bound, in the same form
     */
    public record ColumnMetrics(
            long sizeBytes,
            long valueCount,
            long nullCount,
            long nanCount,
            @Nullable ByteBuffer lowerBound,
            @Nullable ByteBuffer upperBound) {}
}
