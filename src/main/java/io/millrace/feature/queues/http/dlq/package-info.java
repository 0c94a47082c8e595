/**
 * The DLQ HTTP API: browsing DLQ topics, tracking which records are resolved, and redriving them ({@link
 * io.millrace.feature.queues.http.dlq.Redrive}). All changes are made by the broker that coordinates {@link
 * io.millrace.feature.queues.http.dlq.RedriveTaskStore#GROUP}.
 */
@NullMarked
package io.millrace.feature.queues.http.dlq;

import org.jspecify.annotations.NullMarked;
