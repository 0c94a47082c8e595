package io.millrace.coordinator.group.event;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.assignor.PartitionSet;
import java.util.List;

/** A topic ID and partitions of that topic in ascending order. Immutable. */
public record TopicPartitions(TopicId topicId, List<Integer> partitions) {
    public TopicPartitions {
        partitions = List.copyOf(partitions);
    }

    /** Groups a partition set by topic. */
    public static List<TopicPartitions> of(PartitionSet partitions) {
        return partitions.byTopic().entrySet().stream()
                .map(entry -> new TopicPartitions(entry.getKey(), List.copyOf(entry.getValue())))
                .toList();
    }
}
