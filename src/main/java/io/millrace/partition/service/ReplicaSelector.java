package io.millrace.partition.service;

import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import java.util.Optional;
import java.util.OptionalInt;

/** Selects a preferred read replica in the consumer's rack (KIP-392). Immutable; thread-safe because the view is. */
public final class ReplicaSelector {
    private final ClusterView cluster;
    private final boolean byRack;

    /**
     * Creates the selector for the leaders on one broker.
     *
     * @param byRack false disables redirection
     */
    public ReplicaSelector(ClusterView cluster, boolean byRack) {
        this.cluster = cluster;
        this.byRack = byRack;
    }

    /**
     * Returns a follower in the consumer's rack if the leader is in another rack. The follower is in sync, so it has
     * everything below the high watermark; the caller has checked that the fetch offset is not beyond that.
     */
    OptionalInt select(TopicId topicId, int partition, String rack) {
        if (!byRack || rack.isEmpty()) {
            return OptionalInt.empty();
        }
        ClusterImage image = cluster.image();
        Optional<PartitionRegistration> registration =
                image.topic(topicId).flatMap(topic -> topic.partition(partition));
        if (registration.isEmpty() || isIn(rack, image, registration.get().leader())) {
            return OptionalInt.empty();
        }
        return registration.get().replicas().stream()
                .filter(registration.get().isr()::contains)
                .filter(node -> isIn(rack, image, node))
                .mapToInt(node -> node)
                .findFirst();
    }

    private static boolean isIn(String rack, ClusterImage image, int node) {
        BrokerRegistration broker = image.brokers().get(node);
        return broker != null
                && broker.active()
                && broker.rack().filter(rack::equals).isPresent();
    }
}
