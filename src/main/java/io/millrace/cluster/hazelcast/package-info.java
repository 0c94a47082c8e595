/**
 * Runs the cluster on Hazelcast: discovery, membership, and the store that drives {@link
 * io.millrace.metadata.quorum.QuorumNode} with them. The only package that uses Hazelcast.
 */
@NullMarked
package io.millrace.cluster.hazelcast;

import org.jspecify.annotations.NullMarked;
