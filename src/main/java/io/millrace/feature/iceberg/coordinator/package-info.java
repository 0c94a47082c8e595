/**
 * The table coordinator, a replicated state machine backed by {@code __tables}. It tracks which records are in which
 * data files, and the metadata that readers see. Each commit holds both the new files and the resulting offsets, so
 * every record is in the table exactly once, regardless of failures. Pure. May use common, coordinator,
 * feature.iceberg.table and feature.iceberg.table.metadata.
 */
@NullMarked
package io.millrace.feature.iceberg.coordinator;

import org.jspecify.annotations.NullMarked;
