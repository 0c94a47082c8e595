/**
 * The legacy protocol that ordered metadata commits before the quorum had leader election, and the code that only it
 * needs. A register in Hazelcast's CP subsystem holds the last entry, and a compare-and-set on it assigns each version
 * once. A cluster that predates elections keeps using it until all its brokers support them. May depend on cluster,
 * cluster.quorum and cluster.journal.
 *
 * <p>Version 0.2 removes this package, along with {@link io.millrace.metadata.quorum.LegacyCpOrdering}, {@code RegisterMode}
 * and the duplicate message kinds in {@code QuorumCodec}. Such a cluster must be upgraded through version 0.1.
 */
@NullMarked
package io.millrace.cluster.register;

import org.jspecify.annotations.NullMarked;
