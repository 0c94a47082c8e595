package io.millrace.metadata.topic;

import java.util.Optional;

/** The consequences of more partitions and of fewer replicas, which every plan states in the same words. Pure. */
public final class TopicChangeWarnings {
    private TopicChangeWarnings() {}

    /** Returns the warning about adding partitions to a compacted topic. */
    public static String ofCompactedPartitions(String topic) {
        return "Topic " + topic
                + " is compacted, and more partitions send most keys to another partition. A new value or a"
                + " tombstone then no longer replaces the records of its key in the old partition: they stay readable."
                + " To avoid this, copy the records to a new topic instead.";
    }

    /** Returns a warning if a partition with this many replicas cannot lose one. */
    public static Optional<String> ofReplicas(int replicas, int minInsyncReplicas) {
        return replicas > minInsyncReplicas
                ? Optional.empty()
                : Optional.of(
                        "With a replication factor of " + replicas + " and min.insync.replicas=" + minInsyncReplicas
                                + ", the failure or restart of one broker stops writes"
                                + (replicas == 1 ? " and reads." : " with acks=all."));
    }
}
