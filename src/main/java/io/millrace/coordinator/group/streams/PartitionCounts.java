package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.Copartitioned;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import io.millrace.coordinator.group.shared.TopicCatalog;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How many partitions the topics of an application are to have, as Kafka Streams has always decided it, so that its topics fit whatever
 * the protocol. Every topic that others own is there. Confined to one plan.
 */
final class PartitionCounts {
    private final StreamsTopology topology;
    private final TopicCatalog catalog;
    private final Map<String, InternalTopic> repartitions = new HashMap<>();
    private final Map<String, Integer> decided = new HashMap<>();

    PartitionCounts(StreamsTopology topology, TopicCatalog catalog) {
        this.topology = topology;
        this.catalog = catalog;
        topology.subtopologies()
                .forEach(part -> part.repartitionSources().forEach(topic -> repartitions.put(topic.name(), topic)));
    }

    /** Of a topic that is there, or that was decided about. */
    int of(String topic) {
        return catalog.byName(topic)
                .map(TopicCatalog.Topic::partitionCount)
                .or(() -> Optional.ofNullable(decided.get(topic)))
                .orElse(0);
    }

    /** What a topic of the application is to have. */
    int wanted(InternalTopic topic) {
        return topic.partitions() > 0 ? topic.partitions() : decided.getOrDefault(topic.name(), 0);
    }

    /** Tasks of a part: one for each partition of its widest topic. */
    int tasksOf(Subtopology part) {
        return part.reads().stream().mapToInt(this::of).max().orElse(0);
    }

    /**
     * Gives topics within the application as many partitions as the parts that write them have tasks, until none is open.
     *
     * @return a complaint where that has no end; empty when all is decided
     */
    Optional<String> decideRepartitions() {
        repartitions.values().stream()
                .filter(topic -> topic.partitions() > 0)
                .forEach(topic -> decided.put(topic.name(), topic.partitions()));
        boolean decidedSome = true;
        while (decidedSome) {
            decidedSome = false;
            for (Subtopology part : topology.subtopologies()) {
                OptionalInt count = widestKnown(part);
                for (String sink : part.repartitionSinks()) {
                    if (count.isPresent() && decided.putIfAbsent(sink, count.getAsInt()) == null) {
                        decidedSome = true;
                    }
                }
            }
        }
        return repartitions.keySet().stream()
                .filter(topic -> !decided.containsKey(topic))
                .sorted()
                .findFirst()
                .map(topic -> "Cannot determine the number of partitions of repartition topic " + topic
                        + ". No subtopology with a source topic writes to it, or the subtopologies form a cycle.");
    }

    private OptionalInt widestKnown(Subtopology part) {
        int widest = 0;
        for (String source : part.sourceTopics()) {
            widest = Math.max(widest, of(source));
        }
        for (InternalTopic source : part.repartitionSources()) {
            widest = Math.max(widest, decided.getOrDefault(source.name(), 0));
        }
        return widest == 0 ? OptionalInt.empty() : OptionalInt.of(widest);
    }

    /** Makes what is read together as wide; returns a complaint where that cannot be. */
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
                return Optional.of(misfit(fixed, sources.getAsInt()));
            }
            return Optional.of("Following topics do not have the same number of partitions: [" + telling
                    + "]. The application requires them to be co-partitioned.");
        }
        int count = telling.isEmpty()
                ? own.values().stream().mapToInt(Integer::intValue).max().orElse(0)
                : telling.get(telling.firstKey());
        own.keySet().forEach(topic -> decided.put(topic, count));
        return Optional.empty();
    }

    /** Tests and scripts of Kafka look for these words where only a topic of the application does not fit. */
    private static String misfit(SortedMap<String, Integer> fixed, int sources) {
        return fixed.entrySet().stream()
                .filter(topic -> topic.getValue() != sources)
                .findFirst()
                .map(topic ->
                        "Number of partitions [%d] of repartition topic [%s] doesn't match number of partitions [%d] of the source topic."
                                .formatted(topic.getValue(), topic.getKey(), sources))
                .orElseThrow();
    }

    /** State is kept in as many partitions as there are tasks. */
    void decideChangelogs() {
        for (Subtopology part : topology.subtopologies()) {
            int count = tasksOf(part);
            part.changelogs().forEach(topic -> decided.put(topic.name(), count));
        }
    }
}
