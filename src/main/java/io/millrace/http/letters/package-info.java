/**
 * The DLQ HTTP API: browsing DLQ topics, tracking which records are resolved, and redriving them ({@link
 * io.millrace.http.letters.Redrive}). All changes are made by the broker that coordinates {@link
 * io.millrace.http.letters.RedriveTaskStore#GROUP}. May depend on http, http.cluster, http.decoding, http.records, schema,
 * deadletter, share, service, filter, cluster, coordinator, record, security.access and common.
 */
@NullMarked
package io.millrace.http.letters;

import org.jspecify.annotations.NullMarked;
