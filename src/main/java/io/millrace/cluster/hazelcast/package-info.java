/**
 * Runs the cluster on Hazelcast: membership, the head register in the CP subsystem, the maintenance of that subsystem,
 * and the store that drives {@link io.millrace.metadata.quorum.QuorumNode} with them. Apart from {@code
 * cluster.register}, the only package that uses Hazelcast. May depend on cluster, cluster.quorum, cluster.journal and
 * common.
 */
@NullMarked
package io.millrace.cluster.hazelcast;

import org.jspecify.annotations.NullMarked;
