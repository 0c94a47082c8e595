/**
 * Whether this node still leads a partition, by the word of others. May use cluster, cluster.controller, cluster.runtime, common,
 * coordinator.runtime, partition, partition.role, peer and replica.
 */
@NullMarked
package io.millrace.service.term;

import org.jspecify.annotations.NullMarked;
