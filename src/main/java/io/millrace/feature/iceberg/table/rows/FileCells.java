package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.parquet.ParquetFile;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import io.millrace.feature.schemas.type.Cell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates the {@link Cell}s that write to a data file. Confined to that file. */
final class FileCells {
    /** A placeholder for a whole record whose fields are top-level columns. */
    private static final Column ROW = Column.required(0, "row", new Struct(List.of()), "value");

    private final ParquetFile file;
    private final Map<Integer, ColumnLayout> layouts = new HashMap<>();

    /**
     * A column's levels and leaves in the file.
     *
     * @param nullLevel the definition level of a null
     * @param presentLevel the definition level of a non-null value
     * @param repetition the repetition level of the enclosing lists
     */
    private record ColumnLayout(Column column, int nullLevel, int presentLevel, int repetition, List<Leaf> leaves) {}

    FileCells(List<Column> columns, ParquetFile file) {
        this.file = file;
        columns.forEach(column -> add(column, 0, 0));
    }

    private List<Leaf> add(Column column, int missing, int repetition) {
        int present = missing + (column.required() ? 0 : 1);
        List<Leaf> leaves = new ArrayList<>();
        switch (column.type()) {
            case Struct struct -> struct.columns().forEach(part -> leaves.addAll(add(part, present, repetition)));
            case ListOf list -> leaves.addAll(add(list.element(), present + 1, repetition + 1));
            case MapOf map -> {
                leaves.addAll(add(map.key(), present + 1, repetition + 1));
                leaves.addAll(add(map.value(), present + 1, repetition + 1));
            }
            case Plain _, Decimal _ -> leaves.add(file.leaf(column.id()));
        }
        layouts.put(column.id(), new ColumnLayout(column, missing, present, repetition, List.copyOf(leaves)));
        return leaves;
    }

    /** Returns the cell for a mapping. For a top-level record, the cell's fields are the table's columns. */
    Cell cell(ColumnMapping columnMapping) {
        Cell[] parts = columnMapping.parts().stream().map(this::cell).toArray(Cell[]::new);
        ColumnLayout spot = layouts.get(columnMapping.columnId());
        if (spot == null) {
            return new StructCell(ROW, List.of(), 0, 0, parts, List.of());
        }
        Column column = spot.column();
        if (column.type() instanceof Struct struct) {
            return new StructCell(
                    column,
                    spot.leaves(),
                    spot.nullLevel(),
                    spot.presentLevel(),
                    parts,
                    unfilled(struct, columnMapping));
        }
        return parts.length == 0
                ? new LeafCell(column, spot.leaves().get(0), spot.nullLevel())
                : new ListCell(
                        column,
                        spot.leaves(),
                        spot.nullLevel(),
                        spot.presentLevel(),
                        spot.repetition() + 1,
                        parts[0],
                        parts[parts.length - 1]);
    }

    private List<Leaf> unfilled(Struct struct, ColumnMapping columnMapping) {
        Set<Integer> filled = new HashSet<>();
        columnMapping.parts().forEach(part -> filled.add(part.columnId()));
        List<Leaf> unfilled = new ArrayList<>();
        for (Column part : struct.columns()) {
            ColumnLayout spot = layouts.get(part.id());
            if (spot != null && !filled.contains(part.id())) {
                unfilled.addAll(spot.leaves());
            }
        }
        return unfilled;
    }
}
