package io.millrace.metadata.controller.placement;

import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;

/**
 * Estimates of the heap that topics use on a broker, rounded up from measurements of busy partitions with three
 * replicas.
 */
public final class PartitionFootprint {
    /** A topic, on every broker. */
    static final long TOPIC_BYTES = 2_048;

    /** The metadata of a partition, on every broker. */
    static final long PARTITION_BYTES = 512;

    /** A replica with one segment, on the broker that hosts it. */
    static final long REPLICA_BYTES = 11_264;

    private PartitionFootprint() {}

    /** Returns how many replicas of one topic fit into this much heap. */
    public static long replicasIn(long bytes) {
        return bytes / (REPLICA_BYTES + PARTITION_BYTES);
    }

    public static long of(TopicRegistration topic, int nodeId) {
        long bytes = TOPIC_BYTES;
        for (PartitionRegistration partition : topic.partitions()) {
            bytes += of(partition, nodeId);
        }
        return bytes;
    }

    public static long of(PartitionRegistration partition, int nodeId) {
        return PARTITION_BYTES + (partition.replicas().contains(nodeId) ? REPLICA_BYTES : 0);
    }
}
