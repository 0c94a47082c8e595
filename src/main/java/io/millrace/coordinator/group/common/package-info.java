/**
 * Types shared by the group protocols: settings, timers, member IDs, errors, the rebalance history and topic metadata.
 * Pure. May use common, coordinator, coordinator.group.assignor, coordinator.group.command, coordinator.group.event and
 * coordinator.group.streams.task.
 */
@NullMarked
package io.millrace.coordinator.group.common;

import org.jspecify.annotations.NullMarked;
