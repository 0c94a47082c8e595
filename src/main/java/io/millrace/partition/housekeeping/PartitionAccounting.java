package io.millrace.partition.housekeeping;

import io.millrace.common.memory.HeapAccount;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.PartitionFootprint;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;

/** Keeps the broker's heap account of topics and partitions in step with the metadata. Is given one image at a time. */
public final class PartitionAccounting implements ImageListener {
    private final HeapAccount account;
    private final int nodeId;

    public PartitionAccounting(HeapAccount account, int nodeId) {
        this.account = account;
        this.nodeId = nodeId;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        delta.deletedTopics().forEach(topic -> account.add(-PartitionFootprint.of(topic, nodeId)));
        delta.changedTopics().forEach(topic -> account.add(growth(topic)));
        return Future.succeededFuture();
    }

    private long growth(TopicDelta topic) {
        if (topic.created()) {
            return PartitionFootprint.of(topic.current(), nodeId);
        }
        long bytes = 0;
        for (PartitionRegistration partition : topic.changedPartitions()) {
            bytes += PartitionFootprint.of(partition, nodeId);
            bytes -= topic.previousPartition(partition.partition())
                    .map(before -> PartitionFootprint.of(before, nodeId))
                    .orElse(0L);
        }
        return bytes;
    }
}
