/**
 * Produce, fetch and offset lookup for the partitions hosted on this broker. Every method may be called on any event
 * loop; its future completes on the caller's context. May use metadata, common, common.config, common.metrics, partition,
 * partition.role, partition.waiting, log.record, partition.replica, partition.disk, coordinator.transaction.service, log and feature.tiering.runtime.
 */
@NullMarked
package io.millrace.partition.service;

import org.jspecify.annotations.NullMarked;
