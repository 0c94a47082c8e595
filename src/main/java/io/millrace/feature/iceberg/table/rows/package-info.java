/**
 * Translates a topic's records into table rows: derives columns from schemas and writes the data files. Pure. May use
 * common, feature.iceberg.parquet, feature.iceberg.table, feature.schemas.type and log.record.
 */
@NullMarked
package io.millrace.feature.iceberg.table.rows;

import org.jspecify.annotations.NullMarked;
