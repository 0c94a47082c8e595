package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.schemas.type.Cell;
import java.util.List;

/**
 * A {@link Cell} that writes to the leaf columns of a data file. A value of the wrong type indicates a bug. Confined to
 * its file.
 */
abstract class ColumnCell implements Cell {
    private final Column column;

    /** All leaves of the column, to which a null is written. */
    private final Leaf[] leaves;

    private final int nullLevel;

    /** @param nullLevel the definition level of a null in this column */
    ColumnCell(Column column, List<Leaf> leaves, int nullLevel) {
        this.column = column;
        this.leaves = leaves.toArray(Leaf[]::new);
        this.nullLevel = nullLevel;
    }

    @Override
    public void putNull(int level) {
        if (level == 0 && nullLevel == 0) {
            return; // An unwritten top-level column is null by default.
        }
        for (Leaf leaf : leaves) {
            leaf.putNull(level, nullLevel);
        }
    }

    @Override
    public void put(int level, boolean value) {
        throw unsupportedType();
    }

    @Override
    public void put(int level, long value) {
        throw unsupportedType();
    }

    @Override
    public void put(int level, double value) {
        throw unsupportedType();
    }

    @Override
    public void put(int level, byte[] value) {
        throw unsupportedType();
    }

    @Override
    public void beginStruct(int level) {
        throw unsupportedType();
    }

    @Override
    public Cell field(int index) {
        throw unsupportedType();
    }

    @Override
    public void putEmpty(int level) {
        throw unsupportedType();
    }

    @Override
    public Cell element() {
        throw unsupportedType();
    }

    @Override
    public Cell key() {
        throw unsupportedType();
    }

    @Override
    public int elementLevel() {
        throw unsupportedType();
    }

    private IllegalStateException unsupportedType() {
        return new IllegalStateException(
                "invalid value type for column " + column.name() + " of type " + column.type());
    }
}
