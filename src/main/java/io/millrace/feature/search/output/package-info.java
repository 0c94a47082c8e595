/**
 * Output formats for search matches: JSON for display, JSON Lines and CSV for export, and raw bytes. Called on workers.
 * May use common, metadata, coordinator, coordinator.group.event, feature.queues.coordinator, coordinator.transaction, log.filter,
 * http, http.decoding, http.records and log.record.
 */
@NullMarked
package io.millrace.feature.search.output;

import org.jspecify.annotations.NullMarked;
