/**
 * Transactional IDs, producer IDs and transaction markers, routed to the responsible broker. Every method may be called
 * on any event loop; its future completes on the caller's context.
 */
@NullMarked
package io.millrace.coordinator.transaction.service;

import org.jspecify.annotations.NullMarked;
