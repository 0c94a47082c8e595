/**
 * Produce, fetch and offset lookup for the partitions hosted on this broker. Every method may be called on any event
 * loop; its future completes on the caller's context. May use cluster, common, config, metrics, partition,
 * partition.role, partition.waiting, record, replica, service.disk, service.transaction, storage and tiering.
 */
@NullMarked
package io.millrace.service.data;

import org.jspecify.annotations.NullMarked;
