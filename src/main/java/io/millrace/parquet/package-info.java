/**
 * Writes Parquet data files in row groups that fit in memory, with the field IDs and column bounds that Iceberg
 * requires. Pure. May use table and common.
 */
@NullMarked
package io.millrace.parquet;

import org.jspecify.annotations.NullMarked;
