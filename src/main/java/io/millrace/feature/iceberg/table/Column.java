package io.millrace.feature.iceberg.table;

import java.util.List;

/**
 * A top-level or nested column of a table. Immutable.
 *
 * @param id the field ID in data files and manifests; never reused within a table, even after the column is dropped
 * @param name unique among its siblings, ignoring case
 * @param required whether the column is non-nullable
 * @param sources what populates it: {@code field amount} for each name that the field has had, {@code number 3 of
 *     shop.Order} for Protobuf, or a keyword such as {@code key} for anything that is not a field
 */
public record Column(int id, String name, ColumnType type, boolean required, List<String> sources) {
    public Column {
        sources = List.copyOf(sources);
    }

    /** Creates a required column that is populated from {@code source}. */
    public static Column required(int id, String name, ColumnType type, String source) {
        return new Column(id, name, type, true, List.of(source));
    }

    public static Column optional(int id, String name, ColumnType type, String source) {
        return new Column(id, name, type, false, List.of(source));
    }

    /** Returns the source identifier of the field with this name. */
    public static String field(String name) {
        return "field " + name;
    }

    /** Returns this column with a different type. */
    public Column withType(ColumnType other) {
        return other.equals(type) ? this : new Column(id, name, other, required, sources);
    }
}
