package io.millrace.feature.iceberg.parquet;

import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.TableColumns;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The minimum and maximum of a column in a row group or a file. Not thread-safe. */
sealed interface Bounds permits NumberBounds, FloatingPointBounds, BytesBounds {
    static Bounds of(Leaf leaf) {
        return switch (leaf.physicalType().kind()) {
            case FLOAT, DOUBLE -> new FloatingPointBounds(leaf.physicalType().width());
            case BYTES ->
                new BytesBounds(
                        leaf.column().type() == Plain.STRING,
                        false,
                        leaf.column().id() == TableColumns.DELETED_PATH_ID);
            case FIXED -> new BytesBounds(false, true, true);
            default -> new NumberBounds(leaf.physicalType().width(), leaf.isDecimal());
        };
    }

    /** Updates the bounds from plain-encoded values. */
    void update(ByteBuilder values, int count);

    /** Merges other bounds of the same column into these. */
    void merge(Bounds other);

    /** Returns the minimum for Parquet statistics, or null if it is unknown or too long. */
    byte @Nullable [] min();

    byte @Nullable [] max();

    /** Returns the lower bound for Iceberg manifests. */
    @Nullable
    ByteBuffer lowerBound();

    @Nullable
    ByteBuffer upperBound();

    /** Returns the number of NaN values, or -1 if the type has no NaN. */
    default long nanCount() {
        return -1;
    }
}
