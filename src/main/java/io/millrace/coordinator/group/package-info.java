/**
 * The group coordinator, a replicated state machine backed by {@code __consumer_offsets}. Dispatches each command and
 * timer to its handler. Pure; owned by the worker of the group's coordinator shard. May use common, coordinator,
 * coordinator.group.assignor, coordinator.group.classic, coordinator.group.command, coordinator.group.consumer,
 * coordinator.group.event, coordinator.group.migration, coordinator.group.offset, coordinator.group.share,
 * coordinator.group.common, coordinator.group.streams and coordinator.group.streams.task.
 */
@NullMarked
package io.millrace.coordinator.group;

import org.jspecify.annotations.NullMarked;
