/**
 * Transactional IDs, producer IDs and transaction markers, routed to the responsible broker. Every method may be called
 * on any event loop; its future completes on the caller's context. May use cluster, cluster.controller,
 * cluster.runtime, common, coordinator, coordinator.group.command, coordinator.group.event, coordinator.runtime,
 * coordinator.transaction and peer.
 */
@NullMarked
package io.millrace.service.transaction;

import org.jspecify.annotations.NullMarked;
