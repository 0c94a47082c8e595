/**
 * A broker's schema registry: the local replica of its state, caches of texts and parsed schemas, registration on the
 * leader of {@code _schemas}, and lookup by ID for record readers. Every method may be called on any event loop; its
 * future completes on the caller's context. May use cluster, common, common.memory, config, coordinator,
 * coordinator.runtime, coordinator.schema, partition, partition.waiting, peer, record, schema, schema.format,
 * service.data, service.metadata and storage.
 */
@NullMarked
package io.millrace.service.schema;

import org.jspecify.annotations.NullMarked;
