/**
 * Failure detection: when a silent member is suspected, how the timeouts back off on overloaded machines, and a
 * stuck promotion or merge after a member has failed. It affects only availability, never safety.
 */
@NullMarked
package io.millrace.cluster.hazelcast.failure;

import org.jspecify.annotations.NullMarked;
