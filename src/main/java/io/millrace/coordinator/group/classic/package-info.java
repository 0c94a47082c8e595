/**
 * Groups that use the classic protocol: members join and sync in generations, and the group leader assigns the
 * partitions. Pure. May use common, coordinator, coordinator.group.command, coordinator.group.common and
 * coordinator.group.event.
 */
@NullMarked
package io.millrace.coordinator.group.classic;

import org.jspecify.annotations.NullMarked;
