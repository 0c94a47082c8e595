package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.iceberg.table.Column;
import java.util.List;

/** The cell of a struct column. Nested columns that only other schemas populate are written as null. */
final class StructCell extends ColumnCell {
    private final Cell[] fields;
    private final Leaf[] unfilled;
    private final int present;

    /** @param present the definition level of the struct itself */
    StructCell(Column column, List<Leaf> leaves, int missing, int present, Cell[] fields, List<Leaf> unfilled) {
        super(column, leaves, missing);
        this.present = present;
        this.fields = fields;
        this.unfilled = unfilled.toArray(Leaf[]::new);
    }

    @Override
    public void fields(int level) {
        for (Leaf leaf : unfilled) {
            leaf.nothing(level, present);
        }
    }

    @Override
    public Cell field(int index) {
        return fields[index];
    }
}
