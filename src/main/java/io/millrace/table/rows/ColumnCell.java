package io.millrace.table.rows;

import io.millrace.parquet.Leaf;
import io.millrace.schema.Cell;
import io.millrace.table.Column;
import java.util.List;

/** A cell in front of the leaves of a data file. What a kind of column cannot take is a fault of ours. Confined to its file. */
abstract class ColumnCell implements Cell {
    private final Column column;

    /** All leaves of the column, and what a missing value is for them. */
    private final Leaf[] leaves;

    private final int missing;

    /** @param missing the definition level of the column without a value */
    ColumnCell(Column column, List<Leaf> leaves, int missing) {
        this.column = column;
        this.leaves = leaves.toArray(Leaf[]::new);
        this.missing = missing;
    }

    @Override
    public void nothing(int level) {
        if (level == 0 && missing == 0) {
            return; // So is every column at the top that nobody fills.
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
