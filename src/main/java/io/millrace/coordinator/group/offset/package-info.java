/**
 * Committed offsets for groups of every protocol: commits, transactions and expiry. Pure. May use common, coordinator,
 * coordinator.group.command, coordinator.group.common and coordinator.group.event.
 */
@NullMarked
package io.millrace.coordinator.group.offset;

import org.jspecify.annotations.NullMarked;
