/**
 * Tables with one row per key. Finds the rows that newer records supersede and writes position delete files, which
 * every engine supports. The only state needed is the key hashes at the end of each data file. Pure. May use common,
 * feature.iceberg.parquet, feature.iceberg.parquet.read, feature.iceberg.table, feature.iceberg.table.metadata and
 * feature.iceberg.table.rows.
 */
@NullMarked
package io.millrace.feature.iceberg.table.latest;

import org.jspecify.annotations.NullMarked;
