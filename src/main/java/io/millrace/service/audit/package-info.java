/**
 * Delivers audit events to the internal topic and to the audit log file. May use audit, cluster, common, config,
 * partition.waiting, record, service.data and service.metadata.
 */
@NullMarked
package io.millrace.service.audit;

import org.jspecify.annotations.NullMarked;
