/**
 * Confirms with other brokers that this broker still leads a partition. May use metadata, metadata.controller,
 * metadata.runtime, common, coordinator.runtime, partition, partition.role, cluster.rpc and partition.replica.
 */
@NullMarked
package io.millrace.partition.epoch;

import org.jspecify.annotations.NullMarked;
