package io.millrace.coordinator.group.streams;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Status;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.StatusCode;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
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
    private static final int MAX_LISTED_TOPICS = 3;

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
            return Outcome.done(notReady(
                    topology,
                    StatusCode.MISSING_SOURCE_TOPICS,
                    "Source topics " + formatTopics(absent) + " are missing."));
        }
        PartitionCounts counts = new PartitionCounts(topology, catalog);
        Optional<String> open = counts.resolveRepartitionTopics();
        if (open.isPresent()) {
            return Outcome.refused(Reason.STREAMS_INVALID_TOPOLOGY, open.get());
        }
        Optional<String> uneven = counts.copartition();
        if (uneven.isPresent()) {
            return Outcome.done(notReady(topology, StatusCode.INCORRECTLY_PARTITIONED_TOPICS, uneven.get()));
        }
        counts.resolveChangelogTopics();
        return Outcome.done(withTopics(withPartitionCounts(topology, counts), counts, catalog));
    }

    private static TopologyPlan withTopics(StreamsTopology topology, PartitionCounts counts, TopicCatalog catalog) {
        SortedMap<String, InternalTopic> missing = new TreeMap<>();
        for (InternalTopic topic : internalTopics(topology)) {
            Optional<Integer> there = catalog.byName(topic.name()).map(TopicCatalog.Topic::partitionCount);
            if (there.isEmpty()) {
                missing.put(topic.name(), topic);
            } else if (there.get() != topic.partitions()) {
                return notReady(
                        topology,
                        StatusCode.INCORRECTLY_PARTITIONED_TOPICS,
                        "Existing topic " + topic.name() + " has different number of partitions: expected "
                                + topic.partitions() + ", found " + there.get()
                                + ". The source topics have changed. Reset the application with"
                                + " kafka-streams-application-reset.sh, or use a different application.id.");
            }
        }
        SortedMap<String, TopologyTasks.SubtopologyTasks> parts = new TreeMap<>();
        topology.subtopologies()
                .forEach(part -> parts.put(
                        part.id(),
                        new TopologyTasks.SubtopologyTasks(
                                counts.taskCount(part), !part.changelogs().isEmpty())));
        return missing.isEmpty()
                ? new TopologyPlan(topology, new TopologyTasks(parts), Optional.empty(), List.of())
                : new TopologyPlan(
                        topology,
                        TopologyTasks.NONE,
                        Optional.of(new Status(
                                StatusCode.MISSING_INTERNAL_TOPICS,
                                "Internal topics are missing: " + formatTopics(missing.keySet()))),
                        List.copyOf(missing.values()));
    }

    private static List<InternalTopic> internalTopics(StreamsTopology topology) {
        List<InternalTopic> topics = new ArrayList<>();
        for (Subtopology part : topology.subtopologies()) {
            topics.addAll(part.repartitionSources());
            topics.addAll(part.changelogs());
        }
        return topics;
    }

    private static StreamsTopology withPartitionCounts(StreamsTopology topology, PartitionCounts counts) {
        return new StreamsTopology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(part -> new Subtopology(
                                part.id(),
                                part.sourceTopics(),
                                part.sourcePatterns(),
                                withPartitionCounts(part.changelogs(), counts),
                                part.repartitionSinks(),
                                withPartitionCounts(part.repartitionSources(), counts),
                                part.copartitioned()))
                        .toList());
    }

    private static List<InternalTopic> withPartitionCounts(List<InternalTopic> topics, PartitionCounts counts) {
        return topics.stream()
                .map(topic -> new InternalTopic(
                        topic.name(), counts.requiredCount(topic), topic.replicationFactor(), topic.configs()))
                .toList();
    }

    private static TopologyPlan notReady(StreamsTopology topology, StatusCode hindrance, String detail) {
        return new TopologyPlan(topology, TopologyTasks.NONE, Optional.of(new Status(hindrance, detail)), List.of());
    }

    private static String formatTopics(Collection<String> topics) {
        String first = topics.stream().limit(MAX_LISTED_TOPICS).collect(Collectors.joining(", "));
        return topics.size() > MAX_LISTED_TOPICS
                ? first + " and " + (topics.size() - MAX_LISTED_TOPICS) + " additional topics"
                : first;
    }
}
