package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.Copartitioned;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives the partition counts of internal topics the same way as the Kafka Streams client, so that the topics are
 * valid under either protocol. Requires all external source topics to exist. Confined to one plan.
 */
final class PartitionCounts {
    private final StreamsTopology topology;
    private final TopicCatalog catalog;
    private final Map<String, InternalTopic> repartitions = new HashMap<>();
    private final Map<String, Integer> resolved = new HashMap<>();

    PartitionCounts(StreamsTopology topology, TopicCatalog catalog) {
        this.topology = topology;
        this.catalog = catalog;
        topology.subtopologies()
                .forEach(part -> part.repartitionSources().forEach(topic -> repartitions.put(topic.name(), topic)));
    }

    /** Returns the partition count of a topic that exists or has been resolved. */
    int of(String topic) {
        return catalog.byName(topic)
                .map(TopicCatalog.Topic::partitionCount)
                .or(() -> Optional.ofNullable(resolved.get(topic)))
                .orElse(0);
    }

    /** Returns the required partition count of an internal topic. */
    int requiredCount(InternalTopic topic) {
        return topic.partitions() > 0 ? topic.partitions() : resolved.getOrDefault(topic.name(), 0);
    }

    /** Returns a subtopology's task count, which is the largest partition count of its source topics. */
    int taskCount(Subtopology part) {
        return part.reads().stream().mapToInt(this::of).max().orElse(0);
    }

    /**
     * Sets each repartition topic's partition count to the task count of the subtopologies that write it, until all are
     * resolved.
     *
     * @return an error message if that does not converge, otherwise empty
     */
    Optional<String> resolveRepartitionTopics() {
        repartitions.values().stream()
                .filter(topic -> topic.partitions() > 0)
                .forEach(topic -> resolved.put(topic.name(), topic.partitions()));
        boolean decidedSome = true;
        while (decidedSome) {
            decidedSome = false;
            for (Subtopology part : topology.subtopologies()) {
                OptionalInt count = maxKnownCount(part);
                for (String sink : part.repartitionSinks()) {
                    if (count.isPresent() && resolved.putIfAbsent(sink, count.getAsInt()) == null) {
                        decidedSome = true;
                    }
                }
            }
        }
        return repartitions.keySet().stream()
                .filter(topic -> !resolved.containsKey(topic))
                .sorted()
                .findFirst()
                .map(topic -> "Cannot determine the number of partitions of repartition topic " + topic
                        + ". No subtopology with a source topic writes to it, or the subtopologies form a cycle.");
    }

    private OptionalInt maxKnownCount(Subtopology part) {
        int widest = 0;
        for (String source : part.sourceTopics()) {
            widest = Math.max(widest, of(source));
        }
        for (InternalTopic source : part.repartitionSources()) {
            widest = Math.max(widest, resolved.getOrDefault(source.name(), 0));
        }
        return widest == 0 ? OptionalInt.empty() : OptionalInt.of(widest);
    }

    /** Gives co-partitioned topics the same partition count. Returns an error message if that is impossible. */
    Optional<String> copartition() {
        for (Subtopology part : topology.subtopologies()) {
            for (Copartitioned places : part.copartitioned()) {
                Optional<String> complaint = copartition(part, places);
                if (complaint.isPresent()) {
                    return complaint;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> copartition(Subtopology part, Copartitioned places) {
        SortedMap<String, Integer> given = new TreeMap<>();
        places.sourceTopics().forEach(place -> {
            String topic = part.sourceTopics().get(place);
            given.put(topic, of(topic));
        });
        SortedMap<String, Integer> own = new TreeMap<>();
        SortedMap<String, Integer> fixed = new TreeMap<>();
        for (int place : places.repartitionSources()) {
            InternalTopic topic = part.repartitionSources().get(place);
            own.put(topic.name(), of(topic.name()));
            if (topic.partitions() > 0) {
                fixed.put(topic.name(), topic.partitions());
            }
        }
        SortedMap<String, Integer> telling = new TreeMap<>(given);
        telling.putAll(fixed);
        if (telling.values().stream().distinct().count() > 1) {
            OptionalInt sources =
                    given.values().stream().mapToInt(Integer::intValue).max();
            if (sources.isPresent() && given.values().stream().distinct().count() == 1) {
                return Optional.of(mismatchMessage(fixed, sources.getAsInt()));
            }
            return Optional.of("Following topics do not have the same number of partitions: [" + telling
                    + "]. The application requires them to be co-partitioned.");
        }
        int count = telling.isEmpty()
                ? own.values().stream().mapToInt(Integer::intValue).max().orElse(0)
                : telling.sequencedValues().getFirst();
        own.keySet().forEach(topic -> resolved.put(topic, count));
        return Optional.empty();
    }

    /** Kafka's tests and scripts match on this wording when only an internal topic has the wrong partition count. */
    private static String mismatchMessage(SortedMap<String, Integer> fixed, int sources) {
        return fixed.entrySet().stream()
                .filter(topic -> topic.getValue() != sources)
                .findFirst()
                .map(topic ->
                        "Number of partitions [%s] of repartition topic [%s] doesn't match number of partitions [%s] of the source topic."
                                .formatted(topic.getValue(), topic.getKey(), sources))
                .orElseThrow();
    }

    /** A changelog topic has one partition per task. */
    void resolveChangelogTopics() {
        for (Subtopology part : topology.subtopologies()) {
            int count = taskCount(part);
            part.changelogs().forEach(topic -> resolved.put(topic.name(), count));
        }
    }
}
