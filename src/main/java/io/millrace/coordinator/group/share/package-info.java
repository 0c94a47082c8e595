/**
 * Share groups (KIP-932): their members and the partitions that they consume cooperatively. Pure. May use common,
 * coordinator, coordinator.group.assignor, coordinator.group.command, coordinator.group.common and
 * coordinator.group.event.
 */
@NullMarked
package io.millrace.coordinator.group.share;

import org.jspecify.annotations.NullMarked;
