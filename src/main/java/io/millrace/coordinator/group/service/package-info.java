/**
 * The consumer groups that this broker coordinates, and lag monitoring. Every method may be called on any event loop;
 * its future completes on the caller's context. May use metadata, metadata.runtime, common, common.config,
 * coordinator.group.command, coordinator.group.event, coordinator.group.common, coordinator.group.monitor,
 * coordinator.runtime, partition, partition.waiting, cluster.rpc and log.
 */
@NullMarked
package io.millrace.coordinator.group.service;

import org.jspecify.annotations.NullMarked;
