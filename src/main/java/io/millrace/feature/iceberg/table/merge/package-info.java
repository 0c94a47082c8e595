/**
 * Merges the files of a table. Rows are copied from the files themselves, so a merge depends on neither the log nor the
 * schema registry and cannot change data. Pure. May use common, feature.iceberg.parquet, feature.iceberg.parquet.read,
 * feature.iceberg.table, feature.iceberg.table.latest, feature.iceberg.table.metadata and feature.iceberg.table.rows.
 */
@NullMarked
package io.millrace.feature.iceberg.table.merge;

import org.jspecify.annotations.NullMarked;
