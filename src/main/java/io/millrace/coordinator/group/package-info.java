/**
 * The group coordinator, a replicated state machine backed by {@code __consumer_offsets}. Dispatches each command and
 * timer to its handler. Pure; owned by the worker of the group's coordinator shard. May use common and coordinator.
 */
@NullMarked
package io.millrace.coordinator.group;

import org.jspecify.annotations.NullMarked;
