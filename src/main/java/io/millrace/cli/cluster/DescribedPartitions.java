package io.millrace.cli.cluster;

import io.millrace.cli.client.Topics;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.PartitionRegistration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Converts what the Kafka protocol reports about partitions into the input of the controller's rules. Stateless. */
final class DescribedPartitions {
    /** Each topic's response has all of its configs. */
    private static final int TOPICS_PER_REQUEST = 1_000;

    private DescribedPartitions() {}

    /** Returns the partitions of all topics that the user may describe, including internal ones, sorted by topic. */
    static Map<TopicPartition, PartitionRegistration> all(Topics topics)
            throws InterruptedException, ExecutionException {
        return of(
                topics,
                topics.admin()
                        .listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get());
    }

    /** Returns the partitions with a replica on the broker. A view only appears to have replicas. */
    static Map<TopicPartition, PartitionRegistration> hostedBy(Topics topics, int node)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, PartitionRegistration> partitions = all(topics);
        partitions.values().removeIf(partition -> !partition.replicas().contains(node));
        Set<String> views = views(topics, partitions.keySet().stream().map(TopicPartition::topic), true);
        partitions.keySet().removeIf(partition -> views.contains(partition.topic()));
        return partitions;
    }

    /** Returns which of the topics are views. One whose configs the user may not describe counts as a topic. */
    static Set<String> knownViews(Topics topics, Stream<String> names) throws InterruptedException, ExecutionException {
        return views(topics, names, false);
    }

    private static Set<String> views(Topics topics, Stream<String> names, boolean requirePermission)
            throws InterruptedException, ExecutionException {
        List<ConfigResource> resources = names.distinct().map(Topics::resource).toList();
        Set<String> views = new HashSet<>();
        for (int from = 0; from < resources.size(); from += TOPICS_PER_REQUEST) {
            List<ConfigResource> batch = resources.subList(from, Math.min(resources.size(), from + TOPICS_PER_REQUEST));
            for (var topic : topics.admin().describeConfigs(batch).values().entrySet()) {
                try {
                    ConfigEntry source = topic.getValue().get().get("view.of");
                    if (source != null
                            && source.value() != null
                            && !source.value().isEmpty()) {
                        views.add(topic.getKey().name());
                    }
                } catch (ExecutionException failed) {
                    boolean unknown = failed.getCause() instanceof UnknownTopicOrPartitionException
                            || (!requirePermission && failed.getCause() instanceof AuthorizationException);
                    if (!unknown) {
                        throw failed;
                    }
                }
            }
        }
        return views;
    }

    /** Omits the topics that have been deleted. */
    static Map<TopicPartition, PartitionRegistration> of(Topics topics, Collection<String> names)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, PartitionRegistration> partitions = new LinkedHashMap<>();
        for (var topic : new TreeMap<>(topics.admin().describeTopics(names).topicNameValues()).entrySet()) {
            try {
                topic.getValue()
                        .get()
                        .partitions()
                        .forEach(partition -> partitions.put(
                                new TopicPartition(topic.getKey(), partition.partition()),
                                registration(partition, List.of())));
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw failed;
                }
            }
        }
        return partitions;
    }

    /** The epochs are not reported, and are 0. */
    static PartitionRegistration registration(TopicPartitionInfo partition, List<Integer> adding) {
        return new PartitionRegistration(
                partition.partition(),
                partition.leader() == null
                        ? PartitionRegistration.NO_LEADER
                        : partition.leader().id(),
                0,
                0,
                ids(partition.replicas()),
                ids(partition.isr()),
                adding,
                List.of(),
                new ElectionState(
                        partition.elr() == null ? List.of() : ids(partition.elr()), -1, List.of(), List.of()));
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
