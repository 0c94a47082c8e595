package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.common.text.Amounts;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.metadata.ClusterImage;
import java.util.Optional;

/** Explains why a share partition delivers nothing although records are waiting. Owned by its {@link HostedSharePartition}. */
record ShareBounds(HostedShareGroup host, HostedSharePartition share, SharePartition partition) {
    /** Returns a message that names the bound, or empty if none holds back a record. */
    Optional<String> reached(boolean lookAheadFull) {
        return bound(lookAheadFull)
                .filter(bound -> partition.counts().waiting() > 0 || highWatermark() > partition.endOffset())
                .map(bound -> "Records of " + share.source() + " are waiting, but share group " + host.groupId()
                        + " has reached " + bound);
    }

    private Optional<String> bound(boolean lookAheadFull) {
        if (!partition.hasFreeLocks()) {
            return Optional.of("its limit of " + Amounts.count(host.config().maxLocks())
                    + " locked records (share.partition.max.record.locks). Acknowledge records, or raise the limit.");
        }
        if (partition.isFull()) {
            return Optional.of(
                    "the limit of " + Amounts.count(SharePartition.MAX_RUNS)
                            + " ranges of records in different states. Acknowledge records, and check that the DLQ can be written.");
        }
        if (lookAheadFull) {
            return Optional.of(
                    "the limit of its look-ahead (share.ordering=key). Complete the records of the blocking keys.");
        }
        return share.fetcher().admitsRead(partition.endOffset())
                ? Optional.empty()
                : Optional.of(
                        "the broker's memory limit (heap.shares.max.bytes). Acknowledge records, or raise the limit.");
    }

    private long highWatermark() {
        ClusterImage image = host.services().cluster().image();
        PartitionId id = share.partitionId();
        return image.topic(id.topicId())
                .flatMap(topic -> host.services().hosted().find(image.logIdOf(topic), id.partition()))
                .map(hosted -> hosted.snapshot().highWatermark().offset())
                .orElse(0L);
    }
}
