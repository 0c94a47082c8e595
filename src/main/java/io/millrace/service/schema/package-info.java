/**
 * The schema registry of a node: its copy of what is registered, texts and parsed schemas that were used last, registration on the node
 * that leads {@code _schemas}, and the look-up by id for everybody who reads records. Every method may be called on any event loop; its
 * future completes on the caller's context. May use cluster, common, common.memory, config, coordinator, coordinator.runtime,
 * coordinator.schema, partition, partition.waiting, peer, record, schema, schema.format, service.data, service.metadata and storage.
 */
@NullMarked
package io.millrace.service.schema;

import org.jspecify.annotations.NullMarked;
