/**
 * The requests that clients and other brokers send to the group coordinator. Each command is a record with a nested
 * reply type; errors are returned as values. Pure. May use common, coordinator, coordinator.group.event and
 * coordinator.group.streams.task.
 */
@NullMarked
package io.millrace.coordinator.group.command;

import org.jspecify.annotations.NullMarked;
