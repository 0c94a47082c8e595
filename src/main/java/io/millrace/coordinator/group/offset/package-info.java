/**
 * Committed offsets for groups of every protocol: commits, transactions and expiry. May use common, coordinator,
 * coordinator.group.command, coordinator.group.event and coordinator.group.shared.
 */
@NullMarked
package io.millrace.coordinator.group.offset;

import org.jspecify.annotations.NullMarked;
