package io.millrace.partition.housekeeping;

import io.millrace.common.TopicId;
import io.millrace.common.memory.HeapAccount;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.PartitionFootprint;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.ImageDiff;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Keeps the broker's heap account of topics and partitions in step with the metadata. Is given one image at a time. */
public final class PartitionAccounting implements ImageListener {
    private final HeapAccount account;
    private final int nodeId;
    private final Map<TopicId, Long> bytesByTopic = new HashMap<>();

    public PartitionAccounting(HeapAccount account, int nodeId) {
        this.account = account;
        this.nodeId = nodeId;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        ImageDiff diff = ImageDiff.between(delta.previous(), delta.current());
        for (TopicId removed : diff.removed()) {
            account.add(-Objects.requireNonNullElse(bytesByTopic.remove(removed), 0L));
        }
        for (TopicRegistration topic : diff.changed()) {
            long bytes = PartitionFootprint.of(topic, nodeId);
            account.add(bytes - Objects.requireNonNullElse(bytesByTopic.put(topic.id(), bytes), 0L));
        }
        return Future.succeededFuture();
    }
}
