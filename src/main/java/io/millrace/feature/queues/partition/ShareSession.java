package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.request.ShareRequest;
import io.millrace.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A share session: the partitions that a consumer fetches from this broker, so that requests can be incremental. Owned
 * by the group's {@link HostedShareGroup}.
 */
final class ShareSession {
    /** The public topic ID by which the consumer has added each partition. */
    private final Map<PartitionId, TopicId> partitions = new LinkedHashMap<>();

    private final String connection;
    private int nextEpoch = 1;

    ShareSession(String connection) {
        this.connection = connection;
    }

    /** Returns the connection on which the session was last opened. */
    String connection() {
        return connection;
    }

    /** Applies the partitions that a request adds and removes. A topic that was restored under another name leaves the session. */
    void update(ShareRequest request, ClusterImage image) {
        partitions
                .entrySet()
                .removeIf(known ->
                        !known.getValue().equals(image.publicId(known.getKey().topicId())));
        request.added().forEach(added -> partitions.put(added, image.publicId(added.topicId())));
        request.forgotten().forEach(partitions::remove);
    }

    /** Returns whether the epoch is the expected one, and advances the session epoch if so. */
    boolean tryAdvanceEpoch(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return true;
    }

    /** Returns the partitions, rotated on each request so that a busy partition cannot starve the others. */
    List<PartitionId> rotatedPartitions() {
        List<PartitionId> order = new ArrayList<>(partitions.keySet());
        if (!order.isEmpty()) {
            Collections.rotate(order, -(nextEpoch % order.size()));
        }
        return order;
    }

    int size() {
        return partitions.size();
    }

    boolean contains(PartitionId place) {
        return partitions.containsKey(place);
    }
}
