/**
 * What groups of both protocols share: settings, timers, member ids, refusals, the history of rebalances, the topics
 * there are. May use common, coordinator, coordinator.group.assignor, coordinator.group.command,
 * coordinator.group.event and coordinator.group.task.
 */
@NullMarked
package io.millrace.coordinator.group.shared;

import org.jspecify.annotations.NullMarked;
