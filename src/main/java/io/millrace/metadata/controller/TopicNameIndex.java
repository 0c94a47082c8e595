package io.millrace.metadata.controller;

import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.topic.TopicNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the topics whose names collide with a new one. A lookup first applies the difference between its image and that
 * of the previous lookup. Owned by the controller's worker.
 */
final class TopicNameIndex {
    /**
     * The names that contain a period, by metric name. Any other name is its own metric name, and is found in the image.
     * Topics that were imported from log directories may collide with each other.
     */
    private final Map<String, List<String>> byMetricName = new HashMap<>();

    private PersistentMap<String, TopicRegistration> indexed = PersistentMap.empty();

    /** Returns an existing topic that has the same metric name. */
    Optional<String> collidingWith(ClusterImage image, String name) {
        if (name.indexOf('.') < 0 && name.indexOf('_') < 0) {
            return Optional.empty();
        }
        PersistentMap<String, TopicRegistration> topics = PersistentMap.copyOf(image.topicsByName());
        topics.forEachChangeSince(indexed, topic -> remove(topic.name()), topic -> add(topic.name()));
        indexed = topics;
        String metricName = TopicNames.metricName(name);
        return topics.containsKey(metricName)
                ? Optional.of(metricName)
                : byMetricName.getOrDefault(metricName, List.of()).stream().findFirst();
    }

    private void add(String name) {
        if (name.indexOf('.') >= 0) {
            byMetricName
                    .computeIfAbsent(TopicNames.metricName(name), first -> new ArrayList<>(1))
                    .add(name);
        }
    }

    private void remove(String name) {
        byMetricName.computeIfPresent(TopicNames.metricName(name), (metricName, names) -> {
            names.remove(name);
            return names.isEmpty() ? null : names;
        });
    }
}
