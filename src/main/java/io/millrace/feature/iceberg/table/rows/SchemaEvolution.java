package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.schemas.type.ColumnBudget;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.Shape.Elements;
import io.millrace.feature.schemas.type.Shape.Entries;
import io.millrace.feature.schemas.type.Shape.Fields;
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
    record Evolved(TableColumns table, ColumnMapping mapping) {}

    /** A column that accepts the values, and their mapping within it. */
    private record MappedColumn(Column column, ColumnMapping mapping) {}

    /** Maps the fields of a record to top-level columns. */
    static Evolved withFields(TableColumns table, Fields fields) throws SchemaMismatchException {
        SchemaEvolution growth = new SchemaEvolution(table.lastColumnId());
        SiblingColumns top = new SiblingColumns(table.columns());
        List<ColumnMapping> placements = growth.mapFields(top, fields);
        return growth.finish(top.columns(), new ColumnMapping(0, placements));
    }

    /**
     * Maps a whole key, or a value that is not a record, to a single column.
     *
     * @param source its identifier among the column sources
     * @param mapFields the index at which a new column is inserted
     */
    static Evolved withColumn(TableColumns table, String source, String name, Shape shape, int mapFields)
            throws SchemaMismatchException {
        SchemaEvolution growth = new SchemaEvolution(table.lastColumnId());
        List<Column> columns = new ArrayList<>(table.columns());
        for (int index = 0; index < columns.size(); index++) {
            MappedColumn placed =
                    columns.get(index).sources().contains(source) ? growth.widen(columns.get(index), shape) : null;
            if (placed != null) {
                columns.set(index, placed.column());
                return growth.finish(columns, placed.mapping());
            }
        }
        MappedColumn created = growth.create(new ColumnNames(columns).allocate(name, shape), shape, List.of(source));
        columns.add(mapFields, created.column());
        return growth.finish(columns, created.mapping());
    }

    private Evolved finish(List<Column> columns, ColumnMapping columnMapping) throws SchemaMismatchException {
        if (count(columns) > ColumnBudget.MAX_COLUMNS) {
            throw new SchemaMismatchException(
                    "its fields would exceed the limit of " + ColumnBudget.MAX_COLUMNS + " columns per table");
        }
        return new Evolved(new TableColumns(columns, lastColumnId), columnMapping);
    }

    private static int count(List<Column> columns) {
        int count = columns.size();
        for (Column column : columns) {
            count += switch (column.type()) {
                case Struct struct -> count(struct.columns());
                case ListOf list -> count(List.of(list.element()));
                case MapOf map -> count(List.of(map.key(), map.value()));
                case ColumnType.Plain _, ColumnType.Decimal _ -> 0;
            };
        }
        return count;
    }

    /** Assigns each field the best-matching compatible column, or a new one if there is none. */
    private List<ColumnMapping> mapFields(SiblingColumns columns, Fields record) {
        List<Shape.Field> fields = record.fields();
        @Nullable ColumnMapping[] placements = new @Nullable ColumnMapping[fields.size()];
        for (SiblingColumns.MatchKind bond : SiblingColumns.MatchKind.values()) {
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
                MappedColumn created = create(columns.nameOf(field), field.shape(), SiblingColumns.sourcesOf(field));
                columns.add(created.column());
                found = created.mapping();
            }
            complete.add(found);
        }
        return complete;
    }

    private @Nullable ColumnMapping match(SiblingColumns columns, Shape.Field field, SiblingColumns.MatchKind bond) {
        for (int place : columns.candidates(field, bond)) {
            MappedColumn placed = widen(columns.at(place), field.shape());
            if (placed != null) {
                columns.assign(place, placed.column(), field);
                return placed.mapping();
            }
        }
        return null;
    }

    /** Returns the column with its type widened to accept the shape, or null if that is not possible. */
    private @Nullable MappedColumn widen(Column column, Shape shape) {
        return switch (shape) {
            case Fields fields
            when column.type() instanceof Struct struct -> {
                SiblingColumns parts = new SiblingColumns(struct.columns());
                List<ColumnMapping> placements = mapFields(parts, fields);
                yield mapped(column, new Struct(parts.columns()), placements);
            }
            case Elements elements
            when column.type() instanceof ListOf list -> {
                MappedColumn element = widen(list.element(), elements.element());
                yield element == null ? null : mapped(column, new ListOf(element.column()), List.of(element.mapping()));
            }
            case Entries entries
            when column.type() instanceof MapOf map -> {
                MappedColumn key = widen(map.key(), entries.key());
                MappedColumn value = widen(map.value(), entries.value());
                yield key == null || value == null
                        ? null
                        : mapped(
                                column,
                                new MapOf(key.column(), value.column()),
                                List.of(key.mapping(), value.mapping()));
            }
            case Fields _, Elements _, Entries _ -> null;
            case Shape.Primitive _, Shape.Decimal _ ->
                ColumnTypes.commonType(column.type(), ColumnTypes.of(shape))
                        .map(type -> mapped(column, type, List.of()))
                        .orElse(null);
        };
    }

    private static MappedColumn mapped(Column column, ColumnType type, List<ColumnMapping> parts) {
        return new MappedColumn(column.withType(type), new ColumnMapping(column.id(), parts));
    }

    private MappedColumn create(String name, Shape shape, List<String> sources) {
        int id = ++lastColumnId;
        return switch (shape) {
            case Fields fields -> {
                SiblingColumns parts = new SiblingColumns(List.of());
                List<ColumnMapping> placements = mapFields(parts, fields);
                yield created(id, name, new Struct(parts.columns()), sources, placements);
            }
            case Elements elements -> {
                MappedColumn element = create("element", elements.element(), List.of("element"));
                yield created(id, name, new ListOf(element.column()), sources, List.of(element.mapping()));
            }
            case Entries entries -> {
                MappedColumn key = create("key", entries.key(), List.of("key"));
                MappedColumn value = create("value", entries.value(), List.of("value"));
                Column required =
                        new Column(key.column().id(), "key", key.column().type(), true, List.of("key"));
                yield created(
                        id,
                        name,
                        new MapOf(required, value.column()),
                        sources,
                        List.of(key.mapping(), value.mapping()));
            }
            case Shape.Primitive _, Shape.Decimal _ -> created(id, name, ColumnTypes.of(shape), sources, List.of());
        };
    }

    private static MappedColumn created(
            int id, String name, ColumnType type, List<String> sources, List<ColumnMapping> parts) {
        return new MappedColumn(new Column(id, name, type, false, sources), new ColumnMapping(id, parts));
    }
}
