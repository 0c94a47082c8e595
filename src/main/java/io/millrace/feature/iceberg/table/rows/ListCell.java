package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.schemas.type.Cell;
import java.util.List;

/** The cell of a list or map column. */
final class ListCell extends ColumnCell {
    private final Leaf[] leaves;
    private final int present;
    private final int elementLevel;
    private final Cell key;
    private final Cell element;

    /**
     * @param present the definition level of the list itself
     * @param key the cell of a map's keys; for a list, the cell of its elements
     */
    ListCell(Column column, List<Leaf> leaves, int missing, int present, int elementLevel, Cell key, Cell element) {
        super(column, leaves, missing);
        this.leaves = leaves.toArray(Leaf[]::new);
        this.present = present;
        this.elementLevel = elementLevel;
        this.key = key;
        this.element = element;
    }

    @Override
    public void putEmpty(int level) {
        for (Leaf leaf : leaves) {
            leaf.putNull(level, present);
        }
    }

    @Override
    public Cell element() {
        return element;
    }

    @Override
    public Cell key() {
        return key;
    }

    @Override
    public int elementLevel() {
        return elementLevel;
    }
}
