package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.iceberg.table.Column;
import java.util.List;

/**
 * A {@link Cell} that writes to the leaf columns of a data file. A value of the wrong type indicates a bug. Confined to
 * its file.
 */
abstract class ColumnCell implements Cell {
    private final Column column;

    /** All leaves of the column, to which a null is written. */
    private final Leaf[] leaves;

    private final int missing;

    /** @param missing the definition level of a null in this column */
    ColumnCell(Column column, List<Leaf> leaves, int missing) {
        this.column = column;
        this.leaves = leaves.toArray(Leaf[]::new);
        this.missing = missing;
    }

    @Override
    public void nothing(int level) {
        if (level == 0 && missing == 0) {
            return; // An unwritten top-level column is null by default.
        }
        for (Leaf leaf : leaves) {
            leaf.nothing(level, missing);
        }
    }

    @Override
    public void put(int level, boolean value) {
        throw notOfThisKind();
    }

    @Override
    public void put(int level, long value) {
        throw notOfThisKind();
    }

    @Override
    public void put(int level, double value) {
        throw notOfThisKind();
    }

    @Override
    public void put(int level, byte[] value) {
        throw notOfThisKind();
    }

    @Override
    public void fields(int level) {
        throw notOfThisKind();
    }

    @Override
    public Cell field(int index) {
        throw notOfThisKind();
    }

    @Override
    public void empty(int level) {
        throw notOfThisKind();
    }

    @Override
    public Cell element() {
        throw notOfThisKind();
    }

    @Override
    public Cell key() {
        throw notOfThisKind();
    }

    @Override
    public int elementLevel() {
        throw notOfThisKind();
    }

    private IllegalStateException notOfThisKind() {
        return new IllegalStateException(
                "invalid value type for column " + column.name() + " of type " + column.type());
    }
}
