/**
 * The durable state of groups. Each event is one record of {@code __consumer_offsets}, in Kafka's format. Pure. May use
 * common, coordinator, coordinator.group.assignor and coordinator.group.streams.task.
 */
@NullMarked
package io.millrace.coordinator.group.event;

import org.jspecify.annotations.NullMarked;
