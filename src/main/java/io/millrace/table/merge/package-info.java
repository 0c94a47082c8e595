/**
 * Merges the files of a table. Rows are copied from the files themselves, so a merge depends on neither the log nor the schema registry and cannot
 * change data. Pure. May use parquet, parquet.read, table, table.iceberg, table.latest and table.rows.
 */
@NullMarked
package io.millrace.table.merge;

import org.jspecify.annotations.NullMarked;
