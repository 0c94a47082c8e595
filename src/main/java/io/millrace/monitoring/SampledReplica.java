package io.millrace.monitoring;

import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.cluster.isrmap.ReplicaReport.Follower;
import io.millrace.cluster.isrmap.ReplicaReport.Leadership;
import io.millrace.cluster.isrmap.ReplicaReport.Load;
import io.millrace.cluster.isrmap.ReplicaReport.Offsets;
import io.millrace.common.PartitionId;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.PartitionSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A local replica, and its traffic at the last sample. Confined to the {@link ReplicaSampler}. */
final class SampledReplica {
    private final HostedPartition hosted;
    private Load totals = Load.NONE;

    SampledReplica(HostedPartition hosted) {
        this.hosted = hosted;
    }

    HostedPartition hosted() {
        return hosted;
    }

    /** @param perSecond converts the traffic since the last sample to a rate */
    ReplicaReport sample(ClusterImage image, int logDir, double perSecond) {
        PartitionSnapshot now = hosted.snapshot();
        PartitionRegistration registration = registration(image);
        Optional<Leadership> leadership =
                registration != null && now.clientError().isEmpty()
                        ? Optional.of(new Leadership(followers(registration, now)))
                        : Optional.empty();
        Load before = totals;
        Counts counts = hosted.traffic().counts();
        Load after = new Load(counts.recordsIn(), counts.bytesIn(), counts.bytesOut());
        totals = after.equals(before) ? before : after; // Replicas without traffic share one instance.
        return new ReplicaReport(
                new PartitionId(hosted.topicId(), hosted.topicPartition().partition()),
                now.leaderEpoch(),
                logDir,
                hosted.log().sizeBytes(),
                new Offsets(
                        hosted.firstOffset(),
                        now.lastStable().offset(),
                        now.highWatermark().offset(),
                        now.logEnd().offset()),
                new Load(
                        (after.recordsIn() - before.recordsIn()) * perSecond,
                        Math.round((after.bytesIn() - before.bytesIn()) * perSecond),
                        Math.round((after.bytesOut() - before.bytesOut()) * perSecond)),
                after,
                leadership);
    }

    private List<Follower> followers(PartitionRegistration registration, PartitionSnapshot now) {
        List<Follower> followers = new ArrayList<>();
        for (int nodeId : registration.replicas()) {
            if (nodeId != registration.leader()) {
                boolean inSync = registration.isr().contains(nodeId);
                // Until a follower has fetched in this leader epoch, only its ISR membership shows what it has.
                long atLeast = inSync ? now.highWatermark().offset() : now.logStartOffset();
                long end = Math.max(atLeast, hosted.followerEnd(nodeId));
                followers.add(
                        new Follower(nodeId, inSync, Math.max(0, now.logEnd().offset() - end)));
            }
        }
        return followers;
    }

    private @Nullable PartitionRegistration registration(ClusterImage image) {
        TopicRegistration topic = image.topicsById().get(hosted.topicId());
        int partition = hosted.topicPartition().partition();
        return topic == null || partition >= topic.partitions().size()
                ? null
                : topic.partitions().get(partition);
    }
}
