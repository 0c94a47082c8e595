/**
 * Translates a topic's records into table rows: derives columns from schemas and writes the data files. Pure. May use
 * feature.iceberg.table, feature.iceberg.parquet, log.record, feature.schemas.type and common.
 */
@NullMarked
package io.millrace.feature.iceberg.table.rows;

import org.jspecify.annotations.NullMarked;
