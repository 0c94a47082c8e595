package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.schemas.type.ColumnBudget;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.Shape.Elements;
import io.millrace.feature.schemas.type.Shape.Entries;
import io.millrace.feature.schemas.type.Shape.Fields;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import io.millrace.feature.iceberg.table.TableColumns;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps a {@link Shape} to columns, and adds those that the table lacks. A field keeps its existing column. If its type
 * is no longer compatible, it gets an additional column. Single-use, because it assigns new column IDs.
 */
final class SchemaEvolution {
    private int lastColumnId;

    private SchemaEvolution(int lastColumnId) {
        this.lastColumnId = lastColumnId;
    }

    /** The evolved schema and the mapping of values to its columns. */
    record Grown(TableColumns table, ColumnMapping placement) {}

    /** A column that accepts the values, and their mapping within it. */
    private record Placed(Column column, ColumnMapping placement) {}

    /** Maps the fields of a record to top-level columns. */
    static Grown withFields(TableColumns table, Fields fields) throws SchemaMismatchException {
        SchemaEvolution growth = new SchemaEvolution(table.lastColumnId());
        SiblingColumns top = new SiblingColumns(table.columns());
        List<ColumnMapping> placements = growth.place(top, fields);
        return growth.finish(top.columns(), new ColumnMapping(0, placements));
    }

    /**
     * Maps a whole key, or a value that is not a record, to a single column.
     *
     * @param source its identifier among the column sources
     * @param place the index at which a new column is inserted
     */
    static Grown withColumn(TableColumns table, String source, String name, Shape shape, int place)
            throws SchemaMismatchException {
        SchemaEvolution growth = new SchemaEvolution(table.lastColumnId());
        List<Column> columns = new ArrayList<>(table.columns());
        for (int index = 0; index < columns.size(); index++) {
            Placed placed =
                    columns.get(index).sources().contains(source) ? growth.fit(columns.get(index), shape) : null;
            if (placed != null) {
                columns.set(index, placed.column());
                return growth.finish(columns, placed.placement());
            }
        }
        Placed created = growth.create(new ColumnNames(columns).take(name, shape), shape, List.of(source));
        columns.add(place, created.column());
        return growth.finish(columns, created.placement());
    }

    private Grown finish(List<Column> columns, ColumnMapping columnMapping) throws SchemaMismatchException {
        if (count(columns) > ColumnBudget.MAX_COLUMNS) {
            throw new SchemaMismatchException(
                    "its fields would exceed the limit of " + ColumnBudget.MAX_COLUMNS + " columns per table");
        }
        return new Grown(new TableColumns(columns, lastColumnId), columnMapping);
    }

    private static int count(List<Column> columns) {
        int count = columns.size();
        for (Column column : columns) {
            if (column.type() instanceof Struct struct) {
                count += count(struct.columns());
            } else if (column.type() instanceof ListOf list) {
                count += count(List.of(list.element()));
            } else if (column.type() instanceof MapOf map) {
                count += count(List.of(map.key(), map.value()));
            }
        }
        return count;
    }

    /** Assigns each field the best-matching compatible column, or a new one if there is none. */
    private List<ColumnMapping> place(SiblingColumns columns, Fields record) {
        List<Shape.Field> fields = record.fields();
        @Nullable ColumnMapping[] placements = new @Nullable ColumnMapping[fields.size()];
        for (SiblingColumns.Bond bond : SiblingColumns.Bond.values()) {
            for (int index = 0; index < placements.length; index++) {
                if (placements[index] == null) {
                    placements[index] = match(columns, fields.get(index), bond);
                }
            }
        }
        List<ColumnMapping> complete = new ArrayList<>(placements.length);
        for (int index = 0; index < placements.length; index++) {
            ColumnMapping found = placements[index];
            if (found == null) {
                Shape.Field field = fields.get(index);
                Placed created = create(columns.nameOf(field), field.shape(), SiblingColumns.sourcesOf(field));
                columns.add(created.column());
                found = created.placement();
            }
            complete.add(found);
        }
        return complete;
    }

    private @Nullable ColumnMapping match(SiblingColumns columns, Shape.Field field, SiblingColumns.Bond bond) {
        for (int place : columns.candidates(field, bond)) {
            Placed placed = fit(columns.at(place), field.shape());
            if (placed != null) {
                columns.fill(place, placed.column(), field);
                return placed.placement();
            }
        }
        return null;
    }

    /** Returns the column with its type widened to accept the shape, or null if that is not possible. */
    private @Nullable Placed fit(Column column, Shape shape) {
        if (shape instanceof Fields fields && column.type() instanceof Struct struct) {
            SiblingColumns parts = new SiblingColumns(struct.columns());
            List<ColumnMapping> placements = place(parts, fields);
            return placed(column, new Struct(parts.columns()), placements);
        }
        if (shape instanceof Elements elements && column.type() instanceof ListOf list) {
            Placed element = fit(list.element(), elements.element());
            return element == null ? null : placed(column, new ListOf(element.column()), List.of(element.placement()));
        }
        if (shape instanceof Entries entries && column.type() instanceof MapOf map) {
            Placed key = fit(map.key(), entries.key());
            Placed value = fit(map.value(), entries.value());
            return key == null || value == null
                    ? null
                    : placed(
                            column,
                            new MapOf(key.column(), value.column()),
                            List.of(key.placement(), value.placement()));
        }
        if (!(shape instanceof Shape.Plain || shape instanceof Shape.Decimal)) {
            return null;
        }
        ColumnType type =
                ColumnTypes.joined(column.type(), ColumnTypes.of(shape)).orElse(null);
        return type == null ? null : placed(column, type, List.of());
    }

    private static Placed placed(Column column, ColumnType type, List<ColumnMapping> parts) {
        return new Placed(column.withType(type), new ColumnMapping(column.id(), parts));
    }

    private Placed create(String name, Shape shape, List<String> sources) {
        int id = ++lastColumnId;
        if (shape instanceof Fields fields) {
            SiblingColumns parts = new SiblingColumns(List.of());
            List<ColumnMapping> placements = place(parts, fields);
            return created(id, name, new Struct(parts.columns()), sources, placements);
        }
        if (shape instanceof Elements elements) {
            Placed element = create("element", elements.element(), List.of("element"));
            return created(id, name, new ListOf(element.column()), sources, List.of(element.placement()));
        }
        if (shape instanceof Entries entries) {
            Placed key = create("key", entries.key(), List.of("key"));
            Placed value = create("value", entries.value(), List.of("value"));
            Column required = new Column(key.column().id(), "key", key.column().type(), true, List.of("key"));
            return created(
                    id,
                    name,
                    new MapOf(required, value.column()),
                    sources,
                    List.of(key.placement(), value.placement()));
        }
        return created(id, name, ColumnTypes.of(shape), sources, List.of());
    }

    private static Placed created(
            int id, String name, ColumnType type, List<String> sources, List<ColumnMapping> parts) {
        return new Placed(new Column(id, name, type, false, sources), new ColumnMapping(id, parts));
    }
}
