package io.millrace.service.hosted;

import io.millrace.common.TopicPartition;
import io.millrace.metadata.ClusterView;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The partitions that a client assigned manually instead of through its group. They are stored by name because, as with
 * Kafka's consumer, they can be assigned before they exist. Owned by the hub's context.
 */
final class ManualAssignment {
    private final ClusterView cluster;
    private Set<TopicPartition> names = Set.of();

    ManualAssignment(ClusterView cluster) {
        this.cluster = cluster;
    }

    void assign(Set<TopicPartition> partitions) {
        names = Set.copyOf(partitions);
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    Set<TopicPartition> names() {
        return names;
    }

    /** Returns the assigned partitions that currently exist. */
    Set<TopicIdPartition> existingPartitions() {
        Set<TopicIdPartition> places = new LinkedHashSet<>();
        for (TopicPartition name : names) {
            cluster.image()
                    .topic(name.topic())
                    .filter(topic -> topic.partition(name.partition()).isPresent())
                    .ifPresent(topic -> places.add(new TopicIdPartition(topic.id(), topic.name(), name.partition())));
        }
        return places;
    }
}
