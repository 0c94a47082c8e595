package io.millrace.common.config.topic;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The replicas of a topic whose replication is throttled: all, or those on specific brokers. Immutable.
 *
 * @param all whether every replica is throttled, regardless of {@code replicas}
 * @param replicas pairs such as {@code 0:3}, meaning partition 0 on broker 3
 */
public record ThrottledReplicas(boolean all, Set<Replica> replicas) {
    private static final ThrottledReplicas NONE = new ThrottledReplicas(false, Set.of());
    private static final String WILDCARD = "*";

    /** A partition's replica on one broker. Immutable. */
    public record Replica(int partition, int nodeId) {}

    /** Parses entries that have passed {@code ValueRule.replicas}. */
    public static ThrottledReplicas of(List<String> entries) {
        if (entries.isEmpty()) {
            return NONE;
        }
        if (entries.contains(WILDCARD)) {
            return new ThrottledReplicas(true, Set.of());
        }
        Set<Replica> some = new HashSet<>();
        for (String entry : entries) {
            int colon = entry.indexOf(':');
            some.add(new Replica(
                    Integer.parseInt(entry.substring(0, colon)), Integer.parseInt(entry.substring(colon + 1))));
        }
        return new ThrottledReplicas(false, Set.copyOf(some));
    }

    /** Returns whether a partition's replica on the given broker is throttled. */
    public boolean contains(int partition, int nodeId) {
        return all || (!replicas.isEmpty() && replicas.contains(new Replica(partition, nodeId)));
    }
}
