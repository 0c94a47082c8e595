package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.text.NameSuggestions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The admin client queries about topics that commands share. Owns its connection; confined to its command. */
public final class Topics implements AutoCloseable {
    private final Admin admin;
    private final String bootstrap;
    private final OutageWatch outages;

    /** Partitions that have already timed out once in this command, or could not be counted. */
    private final Set<TopicPartition> unresponsive = new HashSet<>();

    private Topics(Admin admin, String bootstrap, OutageWatch outages) {
        this.outages = outages;
        this.admin = admin;
        this.bootstrap = bootstrap;
    }

    public static Topics connect(ClientOptions client) {
        return new Topics(client.admin(), client.bootstrap(), client.outages());
    }

    public Admin admin() {
        return admin;
    }

    /** Descriptions by name, sorted; fails with the name of the first topic that does not exist. */
    public SortedMap<String, TopicDescription> describe(Collection<String> names)
            throws InterruptedException, ExecutionException {
        SortedMap<String, TopicDescription> found = describeExisting(names);
        for (String name : names) {
            if (!found.containsKey(name)) {
                throw unknownTopicError(admin, name, bootstrap);
            }
        }
        return found;
    }

    /** Descriptions by name, sorted, for names from a listing. A topic that has been deleted since is left out. */
    public SortedMap<String, TopicDescription> describeExisting(Collection<String> names)
            throws InterruptedException, ExecutionException {
        return describeExisting(admin, names);
    }

    static SortedMap<String, TopicDescription> describeExisting(Admin admin, Collection<String> names)
            throws InterruptedException, ExecutionException {
        SortedMap<String, TopicDescription> found = new TreeMap<>();
        for (var entry :
                admin.describeTopics(List.copyOf(names)).topicNameValues().entrySet()) {
            try {
                found.put(entry.getKey(), entry.getValue().get());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw e;
                }
            }
        }
        return found;
    }

    /** Returns the IDs of those topics that exist. */
    public Map<String, Uuid> ids(Collection<String> names) throws InterruptedException, ExecutionException {
        Map<String, Uuid> ids = new HashMap<>();
        describeExisting(Set.copyOf(names)).forEach((name, topic) -> ids.put(name, topic.topicId()));
        return ids;
    }

    /** Deletes these topics, and no later ones with their names. Kafka has topic IDs since 2.8. */
    public void delete(Collection<TopicDescription> topics) throws InterruptedException, ExecutionException {
        List<Uuid> ids = topics.stream().map(TopicDescription::topicId).toList();
        admin.deleteTopics(
                        ids.contains(Uuid.ZERO_UUID)
                                ? TopicCollection.ofTopicNames(topics.stream()
                                        .map(TopicDescription::name)
                                        .toList())
                                : TopicCollection.ofTopicIds(ids))
                .all()
                .get();
    }

    /** Returns the error for a missing topic, suggesting a similar name if there is one. */
    public static CommandFailure unknownTopicError(Admin admin, String topic, String bootstrap)
            throws InterruptedException, ExecutionException {
        String hint = NameSuggestions.hint(topic, admin.listTopics().names().get());
        return hint.isEmpty()
                ? unknownTopicError(topic, bootstrap)
                : CommandFailure.failed("Topic " + topic + " does not exist at " + bootstrap + "." + hint);
    }

    public static CommandFailure unknownTopicError(String topic, String bootstrap) {
        return CommandFailure.failed("Topic " + topic + " does not exist at " + bootstrap
                + ". Run 'millrace topic list' to list topics, or 'millrace topic create " + topic + "' to create it.");
    }

    public static CommandFailure unknownPartitionError(String topic, int partition, int count) {
        return CommandFailure.failed("Topic " + topic + " has no partition " + partition + ". It has "
                + DisplayFormat.count(count, "partition") + ", numbered from 0.");
    }

    /** Offsets of every partition that has a leader. */
    public Map<TopicPartition, Long> offsets(Collection<TopicDescription> topics, OffsetSpec spec)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listOffsets(withLeader(topics, spec))
                .all()
                .get()
                .forEach((partition, info) -> offsets.put(partition, info.offset()));
        return offsets;
    }

    /** Offsets for display: a partition is left out if it has no leader, or if its leader does not respond in time. */
    public Map<TopicPartition, Long> knownOffsets(Collection<TopicDescription> topics, OffsetSpec spec)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> wanted = withLeader(topics, spec);
        wanted.keySet().stream().filter(outages.partitionsToSkip()::contains).forEach(unresponsive::add);
        wanted.keySet().removeAll(unresponsive);
        ListOffsetsResult result = admin.listOffsets(wanted);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : wanted.keySet()) {
            offsetIfKnown(result, partition)
                    .ifPresentOrElse(offset -> offsets.put(partition, offset), () -> unresponsive.add(partition));
        }
        return offsets;
    }

    /** Returns whether {@link #knownOffsets} has left out a partition. */
    public boolean isUnresponsive(TopicPartition partition) {
        return unresponsive.contains(partition);
    }

    /** Fails the command if {@link #knownOffsets} left out a partition that has a leader, or {@link #recordCounts} a topic. */
    public void requireAllLeadersResponded() {
        if (!unresponsive.isEmpty()) {
            throw CommandFailure.failed(
                    "The offsets of " + OfflinePartitions.names(unresponsive)
                            + " are unknown, because their leaders are down or did not respond. See 'millrace cluster status'.");
        }
    }

    /** Returns the partitions with these numbers, or all if there are none. Fails if one does not exist. */
    public static List<TopicPartitionInfo> select(TopicDescription topic, List<Integer> numbers) {
        for (int number : numbers) {
            if (number < 0 || number >= topic.partitions().size()) {
                throw unknownPartitionError(
                        topic.name(), number, topic.partitions().size());
            }
        }
        return topic.partitions().stream()
                .filter(partition -> numbers.isEmpty() || numbers.contains(partition.partition()))
                .toList();
    }

    /** The offset of one partition; empty if its leader is down or did not respond in time. */
    public static Optional<Long> offsetIfKnown(ListOffsetsResult result, TopicPartition partition)
            throws InterruptedException, ExecutionException {
        try {
            return Optional.of(result.partitionResult(partition).get().offset());
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RetriableException) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    private static Map<TopicPartition, OffsetSpec> withLeader(Collection<TopicDescription> topics, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        for (TopicDescription topic : topics) {
            topic.partitions().stream()
                    .filter(partition -> partition.leader() != null)
                    .forEach(partition -> wanted.put(new TopicPartition(topic.name(), partition.partition()), spec));
        }
        return wanted;
    }

    /**
     * Records between the first and the next offset of each topic; an estimate where compaction left gaps. A topic is left out
     * if the offsets of one of its partitions are unknown.
     */
    public Map<String, Long> recordCounts(Collection<TopicDescription> topics)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> starts = knownOffsets(topics, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = knownOffsets(topics, OffsetSpec.latest());
        unresponsive.addAll(OfflinePartitions.of(topics));
        Map<String, Long> counts = new HashMap<>();
        ends.forEach((partition, end) ->
                counts.merge(partition.topic(), end - starts.getOrDefault(partition, end), Long::sum));
        for (TopicDescription topic : topics) {
            if (!topic.partitions().stream()
                    .allMatch(each -> ends.containsKey(new TopicPartition(topic.name(), each.partition())))) {
                counts.remove(topic.name());
            }
        }
        return counts;
    }

    /** Returns the effective configs of a topic, including the defaults that each override shadows. */
    public Config config(String topic) throws InterruptedException, ExecutionException {
        ConfigResource resource = resource(topic);
        DescribeConfigsOptions options = new DescribeConfigsOptions().includeSynonyms(true);
        var answers = admin.describeConfigs(List.of(resource), options).all().get();
        return Objects.requireNonNull(answers.get(resource), "the response includes every requested resource");
    }

    /** Returns whether a topic with these configs uses tiered storage. */
    public static boolean isTiered(Config config) {
        ConfigEntry enabled = config.get("remote.storage.enable");
        return enabled != null && "true".equals(enabled.value());
    }

    public static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    @Override
    public void close() {
        admin.close();
    }
}
