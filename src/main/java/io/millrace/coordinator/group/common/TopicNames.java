package io.millrace.coordinator.group.common;

import io.millrace.coordinator.group.assignor.PartitionSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts partitions between topic names, which classic clients use, and topic IDs. Unknown topics are dropped.
 * Stateless.
 */
public final class TopicNames {
    private final TopicCatalog catalog;

    public TopicNames(TopicCatalog catalog) {
        this.catalog = catalog;
    }

    public PartitionSet byId(Map<String, List<Integer>> byName) {
        PartitionSet.Builder partitions = PartitionSet.builder();
        byName.forEach(
                (name, numbers) -> catalog.byName(name).ifPresent(topic -> partitions.addAll(topic.id(), numbers)));
        return partitions.build();
    }

    public Map<String, List<Integer>> byName(PartitionSet partitions) {
        Map<String, List<Integer>> byName = new LinkedHashMap<>();
        partitions
                .byTopic()
                .forEach((id, numbers) ->
                        catalog.byId(id).ifPresent(topic -> byName.put(topic.name(), List.copyOf(numbers))));
        return byName;
    }
}
