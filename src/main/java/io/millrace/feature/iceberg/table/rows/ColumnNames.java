package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.schemas.type.Shape;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Assigns names to sibling columns. Names are unique ignoring case, because most engines are case-insensitive.
 * Single-use.
 */
final class ColumnNames {
    /** Iceberg's metadata columns. */
    private static final Set<String> RESERVED =
            Set.of("_file", "_pos", "_deleted", "_spec_id", "_partition", "_row_id", "_last_updated_sequence_number");

    /** The maximum name length. JSON property names can be arbitrarily long. */
    private static final int MAX_CHARS = 200;

    private final Set<String> taken = new HashSet<>(RESERVED);

    ColumnNames(Collection<Column> columns) {
        columns.forEach(column -> taken.add(lower(column.name())));
    }

    /** Reserves a name. */
    void reserve(String name) {
        taken.add(lower(name));
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns an unused name for a field: its own name if possible, otherwise with a type suffix and, if needed, a
     * number.
     */
    String allocate(String field, Shape shape) {
        String plain = sanitize(field);
        if (taken.add(lower(plain))) {
            return plain;
        }
        String typed = plain + "_" + typeSuffix(shape);
        String name = typed;
        for (int number = 2; !taken.add(lower(name)); number++) {
            name = typed + "_" + number;
        }
        return name;
    }

    /** Returns a column's name after its field was renamed: the new name if it is unused, otherwise the old one. */
    String rename(String column, String field) {
        String plain = sanitize(field);
        if (!taken.add(lower(plain))) {
            return column;
        }
        taken.remove(lower(column));
        return plain;
    }

    /** Replaces dots, which Iceberg uses to join nested names, and characters that would break displayed output. */
    private static String sanitize(String name) {
        StringBuilder plain = new StringBuilder();
        name.codePoints()
                .limit(MAX_CHARS)
                .map(each -> each == '.' || Character.isISOControl(each) || isSurrogate(each) ? '_' : each)
                .forEach(plain::appendCodePoint);
        return plain.isEmpty() ? "_" : plain.toString();
    }

    private static boolean isSurrogate(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }

    private static String typeSuffix(Shape shape) {
        return switch (shape) {
            case Shape.Primitive simple ->
                switch (simple) {
                    case TEXT -> "string";
                    case BYTES -> "binary";
                    case INSTANT, LOCAL_TIME -> "timestamp";
                    default -> lower(shape.toString());
                };
            case Shape.Decimal _ -> "decimal";
            case Shape.Fields _ -> "struct";
            case Shape.Elements _ -> "list";
            case Shape.Entries _ -> "map";
        };
    }
}
