package io.millrace.parquet;

import io.millrace.table.ColumnType.Plain;
import io.millrace.table.TableColumns;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The lowest and the highest value of a column, in a row group or in a file. Confined to its owner. */
sealed interface Bounds permits NumberBounds, FractionBounds, BytesBounds {
    static Bounds of(Leaf leaf) {
        return switch (leaf.storage().kind()) {
            case FLOAT, DOUBLE -> new FractionBounds(leaf.storage().width());
            case BYTES ->
                new BytesBounds(
                        leaf.column().type() == Plain.STRING,
                        false,
                        leaf.column().id() == TableColumns.DELETED_PATH_ID);
            case FIXED -> new BytesBounds(false, true, true);
            default -> new NumberBounds(leaf.storage().width(), leaf.isDecimal());
        };
    }

    /** Looks at values in plain encoding. */
    void look(ByteBuilder values, int count);

    /** Takes in what another one of the same column has found. */
    void merge(Bounds other);

    /** As Parquet's statistics have it; null where nothing is known, or it would be long. */
    byte @Nullable [] lowest();

    byte @Nullable [] highest();

    /** As Iceberg's manifests have it. */
    @Nullable
    ByteBuffer lower();

    @Nullable
    ByteBuffer upper();

    /** How many values are no numbers; -1 where there is no such thing. */
    default long nanCount() {
        return -1;
    }
}
