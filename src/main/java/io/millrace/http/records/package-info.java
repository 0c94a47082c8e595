/**
 * Converts records between JSON and Kafka record batches: embedded formats, parsing and writing, partitioning, and
 * producing and fetching over {@code http.cluster}. May depend on http, http.cluster, service, cluster, record, storage
 * values and common.
 */
@NullMarked
package io.millrace.http.records;

import org.jspecify.annotations.NullMarked;
