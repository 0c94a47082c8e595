package io.millrace.coordinator.group.streams;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Hindrance;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Status;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.streams.task.TopologyTasks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A topology resolved against the existing topics: its tasks, or the reason why it is not ready. Immutable.
 *
 * @param topology the topology, with the partition count of each internal topic where known
 * @param tasks empty until every topic exists
 * @param problem the reason why there are no tasks
 * @param missing the internal topics to create
 */
record TopologyPlan(
        StreamsTopology topology, TopologyTasks tasks, Optional<Status> problem, List<InternalTopic> missing) {
    private static final int MOST_NAMED = 3;

    TopologyPlan {
        missing = List.copyOf(missing);
    }

    boolean isReady() {
        return problem.isEmpty();
    }

    /** Resolves a topology. Fails if it is invalid regardless of which topics exist. */
    static Outcome<TopologyPlan> of(StreamsTopology topology, TopicCatalog catalog) {
        SortedSet<String> absent = topology.subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .filter(topic -> catalog.byName(topic).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        if (!absent.isEmpty()) {
            return Outcome.done(hindered(
                    topology, Hindrance.MISSING_SOURCE_TOPICS, "Source topics " + named(absent) + " are missing."));
        }
        PartitionCounts counts = new PartitionCounts(topology, catalog);
        Optional<String> open = counts.decideRepartitions();
        if (open.isPresent()) {
            return Outcome.refused(Reason.STREAMS_INVALID_TOPOLOGY, open.get());
        }
        Optional<String> uneven = counts.copartition();
        if (uneven.isPresent()) {
            return Outcome.done(hindered(topology, Hindrance.INCORRECTLY_PARTITIONED_TOPICS, uneven.get()));
        }
        counts.decideChangelogs();
        return Outcome.done(withTopics(counted(topology, counts), counts, catalog));
    }

    private static TopologyPlan withTopics(StreamsTopology topology, PartitionCounts counts, TopicCatalog catalog) {
        SortedMap<String, InternalTopic> missing = new TreeMap<>();
        for (InternalTopic topic : own(topology)) {
            Optional<Integer> there = catalog.byName(topic.name()).map(TopicCatalog.Topic::partitionCount);
            if (there.isEmpty()) {
                missing.put(topic.name(), topic);
            } else if (there.get() != topic.partitions()) {
                return hindered(
                        topology,
                        Hindrance.INCORRECTLY_PARTITIONED_TOPICS,
                        "Existing topic " + topic.name() + " has different number of partitions: expected "
                                + topic.partitions() + ", found " + there.get()
                                + ". The source topics have changed. Reset the application with"
                                + " kafka-streams-application-reset.sh, or use a different application.id.");
            }
        }
        SortedMap<String, TopologyTasks.Part> parts = new TreeMap<>();
        topology.subtopologies()
                .forEach(part -> parts.put(
                        part.id(),
                        new TopologyTasks.Part(
                                counts.tasksOf(part), !part.changelogs().isEmpty())));
        return missing.isEmpty()
                ? new TopologyPlan(topology, new TopologyTasks(parts), Optional.empty(), List.of())
                : new TopologyPlan(
                        topology,
                        TopologyTasks.NONE,
                        Optional.of(new Status(
                                Hindrance.MISSING_INTERNAL_TOPICS,
                                "Internal topics are missing: " + named(missing.keySet()))),
                        List.copyOf(missing.values()));
    }

    private static List<InternalTopic> own(StreamsTopology topology) {
        List<InternalTopic> topics = new ArrayList<>();
        for (Subtopology part : topology.subtopologies()) {
            topics.addAll(part.repartitionSources());
            topics.addAll(part.changelogs());
        }
        return topics;
    }

    private static StreamsTopology counted(StreamsTopology topology, PartitionCounts counts) {
        return new StreamsTopology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(part -> new Subtopology(
                                part.id(),
                                part.sourceTopics(),
                                part.sourcePatterns(),
                                counted(part.changelogs(), counts),
                                part.repartitionSinks(),
                                counted(part.repartitionSources(), counts),
                                part.copartitioned()))
                        .toList());
    }

    private static List<InternalTopic> counted(List<InternalTopic> topics, PartitionCounts counts) {
        return topics.stream()
                .map(topic -> new InternalTopic(
                        topic.name(), counts.wanted(topic), topic.replicationFactor(), topic.configs()))
                .toList();
    }

    private static TopologyPlan hindered(StreamsTopology topology, Hindrance hindrance, String detail) {
        return new TopologyPlan(topology, TopologyTasks.NONE, Optional.of(new Status(hindrance, detail)), List.of());
    }

    private static String named(Collection<String> topics) {
        String first = topics.stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
        return topics.size() > MOST_NAMED
                ? first + " and " + (topics.size() - MOST_NAMED) + " additional topics"
                : first;
    }
}
