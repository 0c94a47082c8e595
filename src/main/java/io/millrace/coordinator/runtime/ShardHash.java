package io.millrace.coordinator.runtime;

import io.millrace.common.Invariants;

/** Maps a group ID or transactional ID to a partition of an internal topic, using Kafka's formula. Pure. */
public final class ShardHash {
    private ShardHash() {}

    /** Returns the partition for {@code key}, given the partition count. */
    public static int partitionOf(String key, int partitions) {
        Invariants.check(partitions > 0, "partitions=%d", partitions);
        int hash = key.hashCode();
        return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % partitions;
    }
}
