/**
 * Kafka Streams tasks and their assignment (KIP-1071), as a pure function of the members, the tasks and the current
 * assignment. Stateless. Pure. May use common.
 */
@NullMarked
package io.millrace.coordinator.group.streams.task;

import org.jspecify.annotations.NullMarked;
