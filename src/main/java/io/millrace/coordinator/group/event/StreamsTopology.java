package io.millrace.coordinator.group.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The topics that a Kafka Streams application reads, writes and stores state in, as its members report when they join.
 * Immutable.
 *
 * @param epoch incremented by the user when the application changes
 * @param subtopologies the parts that are connected only through topics, in the reported order
 */
public record StreamsTopology(int epoch, List<Subtopology> subtopologies) {
    public StreamsTopology {
        subtopologies = List.copyOf(subtopologies);
    }

    /**
     * A subtopology. Each of its tasks reads one partition of each source topic.
     *
     * @param sourceTopics the external topics that it reads
     * @param sourcePatterns regular expressions for external source topics
     * @param changelogs the changelog topics of its state stores
     * @param repartitionSinks the repartition topics that it writes
     * @param repartitionSources the repartition topics that it reads
     * @param copartitioned the groups of sources that must have the same partition count
     */
    public record Subtopology(
            String id,
            List<String> sourceTopics,
            List<String> sourcePatterns,
            List<InternalTopic> changelogs,
            List<String> repartitionSinks,
            List<InternalTopic> repartitionSources,
            List<Copartitioned> copartitioned) {
        public Subtopology {
            sourceTopics = List.copyOf(sourceTopics);
            sourcePatterns = List.copyOf(sourcePatterns);
            changelogs = List.copyOf(changelogs);
            repartitionSinks = List.copyOf(repartitionSinks);
            repartitionSources = List.copyOf(repartitionSources);
            copartitioned = List.copyOf(copartitioned);
        }

        /** Returns the names of all topics that it reads. */
        public List<String> reads() {
            List<String> names = new ArrayList<>(sourceTopics);
            repartitionSources.forEach(topic -> names.add(topic.name()));
            return names;
        }
    }

    /** Topics that must have the same partition count, as indexes into the lists of their subtopology. */
    public record Copartitioned(
            List<Integer> sourceTopics, List<Integer> sourcePatterns, List<Integer> repartitionSources) {
        public Copartitioned {
            sourceTopics = List.copyOf(sourceTopics);
            sourcePatterns = List.copyOf(sourcePatterns);
            repartitionSources = List.copyOf(repartitionSources);
        }
    }

    /**
     * An internal topic of the application.
     *
     * @param partitions 0 if the count is derived from the source topics
     * @param replicationFactor 0 for the cluster default
     */
    public record InternalTopic(String name, int partitions, int replicationFactor, SortedMap<String, String> configs) {
        public InternalTopic {
            configs = new TreeMap<>(configs);
        }
    }

    /** Returns all source and changelog topics. */
    public SortedSet<String> topics() {
        SortedSet<String> names = new TreeSet<>();
        for (Subtopology part : subtopologies) {
            names.addAll(part.reads());
            part.changelogs().forEach(topic -> names.add(topic.name()));
        }
        return names;
    }

    /** Returns the subtopologies by the topics that they read. */
    public Map<String, Subtopology> readers() {
        Map<String, Subtopology> readers = new TreeMap<>();
        subtopologies.forEach(part -> part.reads().forEach(topic -> readers.put(topic, part)));
        return readers;
    }

    public Optional<Subtopology> part(String id) {
        return subtopologies.stream().filter(part -> part.id().equals(id)).findFirst();
    }
}
