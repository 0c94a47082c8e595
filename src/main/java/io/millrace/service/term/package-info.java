/**
 * Confirms with other brokers that this broker still leads a partition. May use cluster, cluster.controller,
 * cluster.runtime, common, coordinator.runtime, partition, partition.role, peer and replica.
 */
@NullMarked
package io.millrace.service.term;

import org.jspecify.annotations.NullMarked;
