package io.millrace.feature.iceberg.table.rows;

import java.util.List;

/**
 * Maps a part of a shape to a column. Column IDs never change their meaning, so the mapping stays valid for all later
 * schemas of the table. Immutable.
 *
 * @param columnId 0 for a record whose fields are top-level columns
 * @param parts the mappings of the fields, of the elements, or of the keys and values
 */
record ColumnMapping(int columnId, List<ColumnMapping> parts) {
    ColumnMapping {
        parts = List.copyOf(parts);
    }
}
