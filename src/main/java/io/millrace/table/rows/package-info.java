/**
 * Translates a topic's records into table rows: derives columns from schemas and writes the data files. Pure. May use
 * table, parquet, record, schema and common.
 */
@NullMarked
package io.millrace.table.rows;

import org.jspecify.annotations.NullMarked;
