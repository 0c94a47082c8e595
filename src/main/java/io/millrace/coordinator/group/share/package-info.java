/**
 * Share groups (KIP-932): their members and the partitions that they consume cooperatively. May use common,
 * coordinator, coordinator.group.assignor, coordinator.group.command, coordinator.group.event and
 * coordinator.group.common.
 */
@NullMarked
package io.millrace.coordinator.group.share;

import org.jspecify.annotations.NullMarked;
