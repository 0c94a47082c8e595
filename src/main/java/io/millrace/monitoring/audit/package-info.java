/**
 * Delivers audit events to the internal topic and to the audit log file. May use security.audit, metadata, common, common.config,
 * partition.waiting, log.record, partition.service and metadata.service.
 */
@NullMarked
package io.millrace.monitoring.audit;

import org.jspecify.annotations.NullMarked;
