/**
 * The groups of a shard, and online migration between group protocols. Pure. May use common, coordinator,
 * coordinator.group.assignor, coordinator.group.classic, coordinator.group.command, coordinator.group.common,
 * coordinator.group.consumer, coordinator.group.event, coordinator.group.offset, coordinator.group.share and
 * coordinator.group.streams.
 */
@NullMarked
package io.millrace.coordinator.group.migration;

import org.jspecify.annotations.NullMarked;
