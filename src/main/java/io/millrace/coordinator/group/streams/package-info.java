/**
 * Streams groups (KIP-1071): the coordinator validates the topology, assigns its tasks and reconciles each member with
 * its target assignment. Pure. May use common, coordinator, coordinator.group.command, coordinator.group.common and
 * coordinator.group.event.
 */
@NullMarked
package io.millrace.coordinator.group.streams;

import org.jspecify.annotations.NullMarked;
