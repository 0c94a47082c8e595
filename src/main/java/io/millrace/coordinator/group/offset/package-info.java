/**
 * Committed offsets for groups of every protocol: commits, transactions and expiry. May use common, coordinator,
 * coordinator.group.command, coordinator.group.event and coordinator.group.common.
 */
@NullMarked
package io.millrace.coordinator.group.offset;

import org.jspecify.annotations.NullMarked;
