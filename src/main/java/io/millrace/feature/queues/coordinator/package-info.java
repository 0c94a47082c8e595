/**
 * Share groups (KIP-932) as two pure state machines: {@link io.millrace.feature.queues.coordinator.SharePartition}
 * tracks which consumer has acquired each record of a partition, and {@link
 * io.millrace.feature.queues.coordinator.ShareCoordinator} persists the durable part of that state. Pure. May use
 * common, log.record and coordinator.
 */
@NullMarked
package io.millrace.feature.queues.coordinator;

import org.jspecify.annotations.NullMarked;
