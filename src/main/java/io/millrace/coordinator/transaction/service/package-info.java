/**
 * Transactional IDs, producer IDs and transaction markers, routed to the responsible broker. Every method may be called
 * on any event loop; its future completes on the caller's context. May use metadata, metadata.controller,
 * metadata.runtime, common, coordinator, coordinator.group.command, coordinator.group.event, coordinator.runtime,
 * coordinator.transaction and cluster.rpc.
 */
@NullMarked
package io.millrace.coordinator.transaction.service;

import org.jspecify.annotations.NullMarked;
