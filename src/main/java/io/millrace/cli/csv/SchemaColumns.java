package io.millrace.cli.csv;

import java.util.Map;
import java.util.Optional;

/**
 * The types that a topic's schemas expect. Immutable.
 *
 * @param key empty if keys have no schema
 * @param fields the top-level fields of the value, by name
 */
public record SchemaColumns(Optional<ColumnType> key, Map<String, ColumnType> fields) {
    /** For records without a schema. */
    public static final SchemaColumns NONE = new SchemaColumns(Optional.empty(), Map.of());

    public SchemaColumns {
        fields = Map.copyOf(fields);
    }
}
