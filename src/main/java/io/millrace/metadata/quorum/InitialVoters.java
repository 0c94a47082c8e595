package io.millrace.metadata.quorum;

import java.util.Set;

/**
 * Decides which nodes must be present before nodes without metadata may bootstrap a cluster. A count alone is unsafe:
 * it could be met by new nodes plus one that lost its disk, while the nodes that have the metadata are down.
 */
@FunctionalInterface
public interface InitialVoters {
    /** Returns why these nodes cannot bootstrap a cluster, as a sentence fragment; empty if they can. */
    String describeMissing(Set<Integer> nodes);

    /** Requires any {@code count} nodes. */
    static InitialVoters atLeast(int count) {
        return nodes -> nodes.size() >= count
                ? ""
                : "%s brokers are required to bootstrap a cluster, but only brokers %s have joined"
                        .formatted(count, nodes);
    }
}
