/**
 * The DLQ HTTP API: browsing DLQ topics, tracking which records are resolved, and redriving them ({@link
 * io.millrace.feature.queues.http.dlq.Redrive}). All changes are made by the broker that coordinates {@link
 * io.millrace.feature.queues.http.dlq.RedriveTaskStore#GROUP}. May depend on http, http.cluster, http.decoding, http.records, schema,
 * deadletter, share, service, filter, cluster, coordinator, record, security.access and common.
 */
@NullMarked
package io.millrace.feature.queues.http.dlq;

import org.jspecify.annotations.NullMarked;
