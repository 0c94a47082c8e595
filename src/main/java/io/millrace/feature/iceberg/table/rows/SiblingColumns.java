package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.schemas.type.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A set of sibling columns while the fields of one record are matched to them, at most one field per column.
 * Single-use.
 */
final class SiblingColumns {
    private static final String NUMBER = "number ";

    private final List<Column> columns;
    private final Map<String, List<Integer>> indexesBySource = new HashMap<>();
    private final Set<Integer> assigned = new HashSet<>();
    private final ColumnNames names;

    SiblingColumns(List<Column> present) {
        this.columns = new ArrayList<>(present);
        this.names = new ColumnNames(present);
        if (present.containsAll(TableColumns.INITIAL.columns())) {
            names.reserve(TableColumns.KEY); // At the top level, the key column may be added later.
        }
        for (int place = 0; place < present.size(); place++) {
            for (String source : present.get(place).sources()) {
                indexesBySource
                        .computeIfAbsent(source, key -> new ArrayList<>(1))
                        .add(place);
            }
        }
    }

    /** The ways in which a column can match a field, strongest first. */
    enum MatchKind {
        NUMBER,
        PRESENT_NAME,
        EARLIER_NAME,
        ALIAS
    }

    /** Returns the indexes of the columns that may match a field. Multiple candidates differ in type. */
    List<Integer> candidates(Shape.Field field, MatchKind bond) {
        List<Integer> found = new ArrayList<>();
        for (String source : sources(field, bond)) {
            for (int place : indexesBySource.getOrDefault(source, List.of())) {
                Column column = columns.get(place);
                boolean isNamed =
                        bond != MatchKind.PRESENT_NAME || column.name().equals(field.name());
                if (isNamed
                        && !assigned.contains(place)
                        && (bond == MatchKind.NUMBER || !belongsToOther(column, field))) {
                    found.add(place);
                }
            }
        }
        return found;
    }

    private static List<String> sources(Shape.Field field, MatchKind bond) {
        return switch (bond) {
            case NUMBER -> field.number().isEmpty() ? List.of() : List.of(NUMBER + field.number());
            case PRESENT_NAME, EARLIER_NAME -> List.of(Column.field(field.name()));
            case ALIAS -> field.aliases().stream().map(Column::field).toList();
        };
    }

    /**
     * Returns whether the column belongs to another field of the same message, whose name this field may have reused.
     */
    private static boolean belongsToOther(Column column, Shape.Field field) {
        if (field.number().isEmpty()) {
            return false;
        }
        String message = field.number().substring(field.number().indexOf(' '));
        return column.sources().stream().anyMatch(source -> source.startsWith(NUMBER) && source.endsWith(message));
    }

    Column at(int place) {
        return columns.get(place);
    }

    /** Assigns a column to a field, and renames the column if the field's name is new. */
    void assign(int place, Column column, Shape.Field field) {
        Set<String> sources = new LinkedHashSet<>(column.sources());
        sources.addAll(sources(field, MatchKind.NUMBER));
        String name = column.name();
        if (!sources.contains(Column.field(field.name()))) {
            name = names.rename(name, field.name());
            if (!name.equals(column.name())) {
                sources.add(Column.field(field.name()));
            }
        }
        columns.set(place, new Column(column.id(), name, column.type(), column.required(), List.copyOf(sources)));
        assigned.add(place);
    }

    /** Reserves the name of a new column for an unmatched field. */
    String nameOf(Shape.Field field) {
        return names.allocate(field.name(), field.shape());
    }

    static List<String> sourcesOf(Shape.Field field) {
        List<String> sources = new ArrayList<>(sources(field, MatchKind.NUMBER));
        sources.add(Column.field(field.name()));
        return sources;
    }

    void add(Column column) {
        columns.add(column);
    }

    List<Column> columns() {
        return columns;
    }
}
