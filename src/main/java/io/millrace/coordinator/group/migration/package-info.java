/**
 * The groups of a shard, and online migration between group protocols. May use common, coordinator,
 * coordinator.group.assignor, coordinator.group.classic, coordinator.group.command, coordinator.group.consumer,
 * coordinator.group.event, coordinator.group.offset, coordinator.group.share, coordinator.group.common and
 * coordinator.group.streams.
 */
@NullMarked
package io.millrace.coordinator.group.migration;

import org.jspecify.annotations.NullMarked;
