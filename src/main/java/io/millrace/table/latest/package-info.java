/**
 * Tables with one row for each key: finds the rows that newer records make obsolete, and says so in files of their own, which every engine reads.
 * Nothing is remembered for it but the keys' hashes at the end of each data file. Pure. May use table, table.iceberg, table.rows, parquet, parquet.read and common.
 */
@NullMarked
package io.millrace.table.latest;

import org.jspecify.annotations.NullMarked;
