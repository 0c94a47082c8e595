/**
 * The consumer groups that this broker coordinates, and lag monitoring. Every method may be called on any event loop;
 * its future completes on the caller's context. May use cluster, cluster.runtime, common, config,
 * coordinator.group.command, coordinator.group.event, coordinator.group.shared, coordinator.group.watch,
 * coordinator.runtime, partition, partition.waiting, peer and storage.
 */
@NullMarked
package io.millrace.service.group;

import org.jspecify.annotations.NullMarked;
