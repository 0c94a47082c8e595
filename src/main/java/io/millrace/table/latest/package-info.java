/**
 * Tables with one row per key. Finds the rows that newer records supersede and writes position delete files, which
 * every engine supports. The only state needed is the key hashes at the end of each data file. Pure. May use table,
 * table.iceberg, table.rows, parquet, parquet.read and common.
 */
@NullMarked
package io.millrace.table.latest;

import org.jspecify.annotations.NullMarked;
