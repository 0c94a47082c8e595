package io.millrace.monitoring;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.function.Function;

/** Counts over all partitions of an image. Immutable. */
record ReplicaCounts(
        long partitions,
        long replicas,
        long leaders,
        long underReplicated,
        long underMinIsr,
        long atMinIsr,
        long reassigning,
        long leaderless,
        long notPreferred) {

    static ReplicaCounts of(
            ClusterImage image,
            QuorumStatus quorum,
            int nodeId,
            Function<TopicRegistration, Integer> minInsyncReplicas) {
        long[] counts = new long[9];
        for (TopicRegistration topic : image.topicsByName().values()) {
            int minIsr = minInsyncReplicas.apply(topic);
            for (PartitionRegistration partition : topic.partitions()) {
                count(partition, quorum, nodeId, partition.effectiveMinIsr(minIsr), counts);
            }
        }
        return new ReplicaCounts(
                counts[0], counts[1], counts[2], counts[3], counts[4], counts[5], counts[6], counts[7], counts[8]);
    }

    private static void count(
            PartitionRegistration partition, QuorumStatus quorum, int nodeId, int minIsr, long[] counts) {
        counts[0]++;
        counts[1] += partition.replicas().contains(nodeId) ? 1 : 0;
        counts[7] += partition.hasLeader() && !quorum.isMissing(partition.leader()) ? 0 : 1;
        counts[8] += partition.leader() == partition.targetReplicas().get(0) ? 0 : 1;
        if (partition.leader() == nodeId) {
            counts[2]++;
            IsrState isr = IsrState.of(partition, minIsr, quorum);
            counts[3] += isr.underReplicated() ? 1 : 0;
            counts[4] += isr.underMinIsr() ? 1 : 0;
            counts[5] += isr.atMinIsr() ? 1 : 0;
            counts[6] += partition.reassigning() ? 1 : 0;
        }
    }
}
