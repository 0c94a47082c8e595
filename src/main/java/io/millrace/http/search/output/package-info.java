/**
 * Output formats for search matches: JSON for display, JSON Lines and CSV for export, and raw bytes. Called on workers.
 * May use common, cluster, coordinator, coordinator.group.event, coordinator.share, coordinator.transaction, filter,
 * http, http.decoding, http.records and record.
 */
@NullMarked
package io.millrace.http.search.output;

import org.jspecify.annotations.NullMarked;
