/**
 * Reads the data files that {@link io.millrace.feature.iceberg.parquet.ParquetFile} writes, so that they can be merged.
 * It is not a general Parquet reader: it supports only the encodings of that writer. Pure. May use common,
 * feature.iceberg.parquet and feature.iceberg.table.
 */
@NullMarked
package io.millrace.feature.iceberg.parquet.read;

import org.jspecify.annotations.NullMarked;
