package io.millrace.feature.iceberg.parquet.read;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.parquet.ParquetFile;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Copies rows between data files without interpreting them. Columns are matched by ID, as query engines do. The target may have more columns, which
 * become null, and wider types. Confined to one copy.
 */
public final class RowCopy {
    private final StoredSchema stored;
    private final ParquetFile target;

    /** By the index of the leaf in the source. */
    private final Map<Integer, Route> routes = new TreeMap<>();

    /** Where the entries of one source leaf go. */
    private record Route(int columnId, Leaf leaf, List<AddedField> addedFields) {}

    /**
     * A leaf that was added to a struct after the source was written. It needs a null for each occurrence of that struct, and the levels of
     * any other leaf of the struct say where those are.
     */
    private record AddedField(Leaf leaf, StoredSchema.Node struct) {}

    private RowCopy(StoredSchema stored, ParquetFile target) {
        this.stored = stored;
        this.target = target;
    }

    /**
     * Appends the rows of a file to the target.
     *
     * @param columns those of the target
     * @param skipped positions of the rows to leave out
     */
    public static void copy(ParquetReader source, List<Column> columns, ParquetFile target, BitSet skipped)
            throws IOException {
        RowCopy copy = new RowCopy(source.schema(), target);
        columns.forEach(column -> copy.route(column, null));
        if (copy.routes.size() != source.schema().leaves().size()) {
            throw new IOException("a data file has columns that are not in the table schema");
        }
        for (int firstRow = 0; source.nextGroup(); firstRow += source.groupRows()) {
            copy.copyGroup(source, skipped.get(firstRow, firstRow + source.groupRows()));
        }
    }

    /** @param enclosing the innermost enclosing column that the source has */
    private void route(Column column, StoredSchema.@Nullable Node enclosing) {
        StoredSchema.Node node = stored.node(column.id());
        List<Column> children = children(column.type());
        if (!children.isEmpty()) {
            children.forEach(child -> route(child, node == null ? enclosing : node));
        } else if (node != null) {
            routeOf(node.firstLeaf());
        } else if (enclosing != null) {
            routeOf(enclosing.firstLeaf()).addedFields().add(new AddedField(target.leaf(column.id()), enclosing));
        }
    }

    private Route routeOf(int leafIndex) {
        int columnId = stored.leaves().get(leafIndex).id();
        return routes.computeIfAbsent(
                leafIndex, first -> new Route(columnId, target.leaf(columnId), new ArrayList<>()));
    }

    private static List<Column> children(ColumnType type) {
        return switch (type) {
            case ColumnType.Struct struct -> struct.columns();
            case ColumnType.ListOf list -> List.of(list.element());
            case ColumnType.MapOf map -> List.of(map.key(), map.value());
            case ColumnType.Plain _, ColumnType.Decimal _ -> List.of();
        };
    }

    private void copyGroup(ParquetReader source, BitSet skipped) throws IOException {
        List<Route> all = List.copyOf(routes.values());
        List<ColumnReader> readers = new ArrayList<>();
        for (Route route : all) {
            readers.add(source.column(route.columnId()));
        }
        for (int row = 0; row < source.groupRows(); row++) {
            boolean isKept = !skipped.get(row);
            for (int index = 0; index < all.size(); index++) {
                copyRow(readers.get(index), all.get(index), isKept);
            }
            if (isKept) {
                target.endRow();
            }
        }
    }

    private static void copyRow(ColumnReader reader, Route route, boolean isKept) throws IOException {
        do {
            if (!reader.next()) {
                throw new IOException("column " + route.columnId() + " has fewer rows than its row group");
            }
            if (isKept) {
                reader.copyTo(route.leaf());
                for (AddedField added : route.addedFields()) {
                    if (reader.repetition() <= added.struct().repetition()) {
                        added.leaf()
                                .putNull(
                                        reader.repetition(),
                                        Math.min(
                                                reader.definition(),
                                                added.struct().definition()));
                    }
                }
            }
        } while (reader.rowContinues());
    }
}
