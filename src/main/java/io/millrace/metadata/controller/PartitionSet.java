package io.millrace.metadata.controller;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** A set of partitions, stored as one bit set per topic that has any. Not thread-safe. */
final class PartitionSet {
    /** Linked, so that iterating costs nothing for a capacity that was needed once. */
    private final Map<TopicId, BitSet> byTopic = new LinkedHashMap<>();

    /** Adds or removes a partition. */
    void set(TopicId topic, int partition, boolean member) {
        if (member) {
            byTopic.computeIfAbsent(topic, first -> new BitSet()).set(partition);
            return;
        }
        BitSet partitions = byTopic.get(topic);
        if (partitions != null) {
            partitions.clear(partition);
            if (partitions.isEmpty()) {
                byTopic.remove(topic);
            }
        }
    }

    /** Visits the members as they are registered in an image, which must contain all of them. */
    void forEach(ClusterImage image, BiConsumer<TopicId, PartitionRegistration> visitor) {
        byTopic.forEach((id, members) -> {
            List<PartitionRegistration> partitions =
                    image.topic(id).orElseThrow().partitions();
            members.stream().forEach(index -> visitor.accept(id, partitions.get(index)));
        });
    }
}
