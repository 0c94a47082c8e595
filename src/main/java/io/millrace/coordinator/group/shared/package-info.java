/**
 * Types shared by the group protocols: settings, timers, member IDs, errors, the rebalance history and topic metadata.
 * May use common, coordinator, coordinator.group.assignor, coordinator.group.command, coordinator.group.event and
 * coordinator.group.task.
 */
@NullMarked
package io.millrace.coordinator.group.shared;

import org.jspecify.annotations.NullMarked;
