/**
 * Groups that use the classic protocol: members join and sync in generations, and the group leader assigns the
 * partitions. May use common, coordinator, coordinator.group.command, coordinator.group.event and
 * coordinator.group.common.
 */
@NullMarked
package io.millrace.coordinator.group.classic;

import org.jspecify.annotations.NullMarked;
