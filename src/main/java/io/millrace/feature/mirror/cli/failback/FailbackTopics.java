package io.millrace.feature.mirror.cli.failback;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.TopicId;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.mirror.compare.SourceTopicIds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;

/**
 * The topics that {@code mirror back} replicates to their original cluster. Confined to its command.
 *
 * @param selected the topics that the user selected
 */
public record FailbackTopics(Admin here, Admin there, Predicate<String> selected) {
    /**
     * The selected topics of this cluster at one moment. Immutable.
     *
     * @param shared the partition counts of those that both clusters have under the same ID
     * @param growing those of them that have fewer partitions at the other cluster
     * @param onlyHere the partition counts of the others
     */
    public record Selection(Map<String, Integer> shared, Set<String> growing, Map<String, Integer> onlyHere) {
        public Set<TopicPartition> partitions() {
            return partitionsOf(shared);
        }
    }

    static Set<TopicPartition> partitionsOf(Map<String, Integer> counts) {
        Set<TopicPartition> partitions = new HashSet<>();
        counts.forEach((topic, count) ->
                IntStream.range(0, count).forEach(partition -> partitions.add(new TopicPartition(topic, partition))));
        return partitions;
    }

    /** A topic that was recreated on either side has another ID, and other records. */
    public Selection find() throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> ours = describe(here, selected);
        Map<String, TopicDescription> theirs = describe(there, ours::containsKey);
        String clusterId = there.describeCluster().clusterId().get();
        Selection found = new Selection(new TreeMap<>(), new TreeSet<>(), new TreeMap<>());
        ours.forEach((name, topic) -> {
            TopicDescription other = theirs.get(name);
            int count = topic.partitions().size();
            boolean same = other != null
                    && SourceTopicIds.of(idOf(other), clusterId, name).equals(idOf(topic));
            (same ? found.shared() : found.onlyHere()).put(name, count);
            if (same && Objects.requireNonNull(other).partitions().size() < count) {
                found.growing().add(name);
            }
        });
        return found;
    }

    /** The partitions of selected topics that only the other cluster has: it has added them, or created or recreated their topic. */
    Set<TopicPartition> onlyThere(Selection found) throws ExecutionException, InterruptedException {
        Map<String, Integer> counts = new HashMap<>();
        describe(there, selected)
                .forEach((name, topic) -> counts.put(name, topic.partitions().size()));
        Set<TopicPartition> partitions = partitionsOf(counts);
        partitions.removeAll(found.partitions());
        return partitions;
    }

    private static Map<String, TopicDescription> describe(Admin admin, Predicate<String> filter)
            throws ExecutionException, InterruptedException {
        return admin.describeTopics(
                        admin.listTopics().names().get().stream().filter(filter).toList())
                .allTopicNames()
                .get();
    }

    private static TopicId idOf(TopicDescription topic) {
        Uuid id = topic.topicId();
        return id == null ? TopicId.ZERO : new TopicId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Whether compaction may have removed records from a topic. False if its configs may not be read, so that no difference is excused. */
    static boolean isCompacted(Admin admin, String topic) throws ExecutionException, InterruptedException {
        return configs(admin, topic).getOrDefault("cleanup.policy", "").contains("compact");
    }

    /** Returns the effective configs of a topic, or none if they may not be read. */
    static Map<String, String> configs(Admin admin, String topic) throws ExecutionException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            return admin.describeConfigs(List.of(resource)).all().get().values().stream()
                    .flatMap(config -> config.entries().stream())
                    .filter(entry -> entry.value() != null)
                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof AuthorizationException) {
                return Map.of();
            }
            throw failed;
        }
    }

    /** Adds the partitions to the other cluster that were added here after the cut-over. */
    public void addPartitions(Selection found) throws ExecutionException, InterruptedException {
        for (String topic : found.growing()) {
            int count = found.shared().getOrDefault(topic, 0);
            try {
                there.createPartitions(Map.of(topic, NewPartitions.increaseTo(count)))
                        .all()
                        .get();
            } catch (ExecutionException failed) {
                if (RetriableErrors.of(failed).isPresent()) {
                    throw failed;
                }
                // A broker that has not seen an earlier request yet still lists the old count.
                if (!(failed.getCause() instanceof InvalidPartitionsException)) {
                    throw CommandFailure.failed(
                            ("Failed to increase %s to %s partitions at the source: %s Add the partitions there, or grant"
                                            + " ALTER on the topic, and run the command again.")
                                    .formatted(
                                            topic,
                                            count,
                                            EmbeddedMessage.asSentence(
                                                    Objects.requireNonNullElse(failed.getCause(), failed)
                                                            .getMessage())),
                            failed);
                }
            }
        }
    }
}
