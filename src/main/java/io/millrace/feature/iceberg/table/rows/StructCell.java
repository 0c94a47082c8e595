package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.schemas.type.Cell;
import java.util.List;

/** The cell of a struct column. Nested columns that only other schemas populate are written as null. */
final class StructCell extends ColumnCell {
    private final Cell[] beginStruct;
    private final Leaf[] unfilled;
    private final int present;

    /** @param present the definition level of the struct itself */
    StructCell(Column column, List<Leaf> leaves, int missing, int present, Cell[] beginStruct, List<Leaf> unfilled) {
        super(column, leaves, missing);
        this.present = present;
        this.beginStruct = beginStruct;
        this.unfilled = unfilled.toArray(Leaf[]::new);
    }

    @Override
    public void beginStruct(int level) {
        for (Leaf leaf : unfilled) {
            leaf.putNull(level, present);
        }
    }

    @Override
    public Cell field(int index) {
        return beginStruct[index];
    }
}
