/**
 * Writes Parquet data files in row groups that fit in memory, with the field IDs and column bounds that Iceberg
 * requires. Pure. May use common and feature.iceberg.table.
 */
@NullMarked
package io.millrace.feature.iceberg.parquet;

import org.jspecify.annotations.NullMarked;
