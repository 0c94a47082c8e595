/**
 * Converts records between JSON and Kafka record batches: embedded formats, parsing and writing, partitioning, and
 * producing and fetching over {@code http.cluster}.
 */
@NullMarked
package io.millrace.http.records;

import org.jspecify.annotations.NullMarked;
