/**
 * Groups that use the consumer protocol (KIP-848): members heartbeat, and the coordinator assigns the partitions and
 * reconciles each member with its target assignment. Pure. May use common, coordinator, coordinator.group.assignor,
 * coordinator.group.classic, coordinator.group.command, coordinator.group.common and coordinator.group.event.
 */
@NullMarked
package io.millrace.coordinator.group.consumer;

import org.jspecify.annotations.NullMarked;
