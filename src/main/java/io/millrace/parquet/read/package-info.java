/**
 * Reads the data files that {@link io.millrace.parquet.ParquetFile} writes, so that they can be merged. It is not a general Parquet reader: it
 * supports only the encodings of that writer. Pure. May use parquet and table.
 */
@NullMarked
package io.millrace.parquet.read;

import org.jspecify.annotations.NullMarked;
