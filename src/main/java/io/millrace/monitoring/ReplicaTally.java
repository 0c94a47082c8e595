package io.millrace.monitoring;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.MinInsyncReplicas;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import java.util.List;

/**
 * Keeps {@link ReplicaCounts} up to date from one scrape to the next, at a cost proportional to what has changed in
 * between. Not thread-safe.
 */
final class ReplicaTally {
    private final int nodeId;
    private final QuorumStatus quorum;
    private final int defaultMinIsr;
    private ClusterImage counted = ClusterState.empty(-1).image();
    private long partitions;
    private long replicas;
    private long leaders;
    private long underReplicated;
    private long underMinIsr;
    private long atMinIsr;
    private long reassigning;
    private long leaderless;
    private long notPreferred;

    /** @param defaultMinIsr the {@code min.insync.replicas} of topics that do not override it */
    ReplicaTally(int nodeId, QuorumStatus quorum, int defaultMinIsr) {
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.defaultMinIsr = defaultMinIsr;
    }

    /** Returns whether this tally is valid under these conditions, which affect how every partition counts. */
    boolean isFor(QuorumStatus status, int minIsr) {
        return quorum.equals(status) && defaultMinIsr == minIsr;
    }

    ReplicaCounts countsOf(ClusterImage image) {
        MetadataDelta delta = MetadataDelta.between(counted, image);
        counted = image;
        delta.deletedTopics().forEach(topic -> count(topic, topic.partitions(), -1));
        for (TopicDelta topic : delta.changedTopics()) {
            TopicRegistration now = topic.current();
            List<PartitionRegistration> changed = topic.configChanged() ? now.partitions() : topic.changedPartitions();
            topic.previous()
                    .ifPresent(before -> count(
                            before,
                            changed.stream()
                                    .flatMap(partition -> before.partition(partition.partition()).stream())
                                    .toList(),
                            -1));
            count(now, changed, 1);
        }
        return new ReplicaCounts(
                partitions,
                replicas,
                leaders,
                underReplicated,
                underMinIsr,
                atMinIsr,
                reassigning,
                leaderless,
                notPreferred);
    }

    private void count(TopicRegistration topic, List<PartitionRegistration> some, int sign) {
        int minIsr = MinInsyncReplicas.of(topic, defaultMinIsr);
        for (PartitionRegistration partition : some) {
            partitions += sign;
            replicas += partition.replicas().contains(nodeId) ? sign : 0;
            leaderless += partition.hasLeader() && !quorum.isMissing(partition.leader()) ? 0 : sign;
            notPreferred += partition.leader() == partition.preferredLeader() ? 0 : sign;
            if (partition.leader() == nodeId) {
                IsrState isr = IsrState.of(partition, partition.effectiveMinIsr(minIsr), quorum);
                leaders += sign;
                underReplicated += isr.underReplicated() ? sign : 0;
                underMinIsr += isr.underMinIsr() ? sign : 0;
                atMinIsr += isr.atMinIsr() ? sign : 0;
                reassigning += partition.reassigning() ? sign : 0;
            }
        }
    }
}
