package io.millrace.metadata.controller.startup;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RestoreState;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Adopts logs that are found at startup but are unknown to the metadata, because their directories were copied here or
 * the metadata was lost.
 */
public final class LogAdoption {
    private static final String KAFKA_METADATA_LOG = "__cluster_metadata";

    /** For topics with unknown configs, where the default retention might delete data that was meant to be kept. */
    private static final Map<String, String> KEEP_ALL = Map.of("retention.ms", "-1", "retention.bytes", "-1");

    /** Committed offsets and transaction state must not expire either, but only the latest record per key matters. */
    private static final Map<String, String> KEEP_LATEST = Map.of("cleanup.policy", "compact");

    private LogAdoption() {}

    /**
     * A log found in a log directory. Immutable.
     *
     * @param topicId from its partition.metadata file; {@link TopicId#ZERO} if it has none
     * @param latestLeaderEpoch the latest leader epoch in the log; -1 if there is none
     * @param highestProducerId the highest ID in its producer state; -1 if there is none
     */
    public record FoundLog(
            TopicId topicId,
            String topic,
            int partition,
            int latestLeaderEpoch,
            long highestProducerId,
            long endOffset) {}

    /**
     * Decides which topics and partitions to adopt. Gaps in a topic's partitions are filled, since the placement of
     * keys depends on the partition count, and leadership starts in an epoch above any in the log. Logs of deleted
     * topics are not adopted, and those topics are forgotten once their logs are gone from disk.
     *
     * @param nodeId this broker, which leads the adopted partitions
     * @param freshIds supplies IDs for topics that predate topic IDs
     */
    public static Decision<List<String>> decide(
            ClusterState state, List<FoundLog> found, int nodeId, Supplier<TopicId> freshIds) {
        List<MetadataChange> changes = new ArrayList<>();
        List<String> adopted = new ArrayList<>();
        Set<TopicId> stillThere = new HashSet<>();
        Map<String, List<FoundLog>> byTopic = new TreeMap<>();
        for (FoundLog log : found) {
            stillThere.add(log.topicId());
            if (belongsToKnownTopic(state, log.topicId(), log.topic())) {
                byTopic.computeIfAbsent(log.topic(), name -> new ArrayList<>()).add(log);
            }
        }
        byTopic.forEach((name, logs) -> adopt(state.image(), name, logs, nodeId, freshIds)
                .forEach(change -> {
                    changes.add(change);
                    adopted.add(name);
                }));
        state.deletedTopics().keySet().stream()
                .filter(id ->
                        !stillThere.contains(id) && !state.image().deletions().keepsLogs(id))
                .forEach(id -> changes.add(new DeletedTopicForgotten(id)));
        return new Decision<>(changes, adopted);
    }

    /** Creates the topics of the logs that an operator has recovered, unless their names have been taken since. */
    public static Decision<List<String>> recover(ClusterState state, List<FoundLog> recovered, int nodeId) {
        Decision<List<String>> adoption = decide(state, recovered, nodeId, () -> {
            throw new IllegalStateException("a recovered log has no topic ID");
        });
        List<MetadataChange> changes = new ArrayList<>();
        for (MetadataChange change : adoption.changes()) {
            if (!(change instanceof DeletedTopicForgotten)) {
                changes.add(change);
            }
            if (change instanceof TopicCreated created) {
                changes.addAll(DeletionImage.restoreOf(predecessorOf(created.topic())));
                changes.add(withoutProducerState(created.topic(), recovered));
            }
        }
        return new Decision<>(changes, adoption.reply());
    }

    /** The command has already given the logs a new topic ID. */
    private static MetadataChange withoutProducerState(TopicRegistration topic, List<FoundLog> logs) {
        List<Long> ends = new ArrayList<>(Collections.nCopies(topic.partitions().size(), 0L));
        logs.stream()
                .filter(log -> log.topicId().equals(topic.id()))
                .forEach(log -> ends.set(log.partition(), log.endOffset()));
        return new MetadataChange.RestoreStateChanged(topic.id(), RestoreState.renamedAt(ends, topic.id()));
    }

    /**
     * A recovered topic counts as restored under another name. Its leader therefore aborts the transactions that are open in its logs.
     */
    private static SoftDeletedTopic predecessorOf(TopicRegistration topic) {
        List<PartitionRegistration> partitions = topic.partitions().stream()
                .map(now -> new PartitionRegistration(
                        now.partition(), now.leader(), now.leaderEpoch() - 1, 0, now.replicas(), now.isr()))
                .toList();
        return new SoftDeletedTopic(
                new TopicRegistration(topic.id(), topic.name() + "-stray", Map.of(), partitions), 0, true, 0);
    }

    /**
     * Handles stray logs that Kafka left on disk because their topics were still being deleted when it stopped. They
     * are recorded as deleted, so that no later startup adopts them.
     *
     * @param state the state including all metadata imported from Kafka
     */
    public static Decision<List<String>> leaveStrays(ClusterState state, List<FoundLog> found, int nodeId) {
        Map<TopicId, String> strays = new HashMap<>();
        for (FoundLog log : found) {
            if (belongsToKnownTopic(state, log.topicId(), log.topic())
                    && !log.topicId().equals(TopicId.ZERO)
                    && state.image().topic(log.topicId()).isEmpty()) {
                strays.put(log.topicId(), log.topic());
            }
        }
        return new Decision<>(
                strays.keySet().stream()
                        .<MetadataChange>map(id -> new TopicDeleted(id, List.of(nodeId)))
                        .toList(),
                strays.values().stream().sorted().toList());
    }

    /** Returns the safe configs for a topic whose real configs are unknown. */
    private static Map<String, String> safeConfigs(String topic) {
        return InternalTopicDefinition.of(topic)
                .map(InternalTopicDefinition::requiredConfigs)
                .filter(KEEP_LATEST::equals)
                .orElse(KEEP_ALL);
    }

    /**
     * Returns whether the topic was adopted without its configs, by this or an older version, and has not been
     * configured since.
     */
    public static boolean lacksConfigs(TopicRegistration topic) {
        return topic.overrides().isEmpty()
                || topic.overrides().equals(safeConfigs(topic.name()))
                || (InternalTopics.contains(topic.name()) && topic.overrides().equals(KEEP_LATEST));
    }

    private static boolean belongsToKnownTopic(ClusterState state, TopicId id, String topic) {
        return !state.deletedTopics().containsKey(id)
                && !state.image().deletions().isPurgeRequested(id, topic)
                && !topic.equals(KAFKA_METADATA_LOG);
    }

    private static List<MetadataChange> adopt(
            ClusterImage image, String name, List<FoundLog> logs, int nodeId, Supplier<TopicId> freshIds) {
        int count = logs.stream().mapToInt(FoundLog::partition).max().orElse(-1) + 1;
        TopicId id = logs.stream()
                .map(FoundLog::topicId)
                .filter(found -> !found.equals(TopicId.ZERO))
                .findFirst()
                .orElse(TopicId.ZERO);
        TopicRegistration known = image.topicsByName().get(name);
        if (known == null && image.topic(id).isPresent()) {
            return List.of(); // A renamed or copied log. Two topics cannot share an ID.
        }
        if (known == null) {
            TopicId adoptedId = id.equals(TopicId.ZERO) ? freshIds.get() : id;
            return List.of(new TopicCreated(
                    new TopicRegistration(adoptedId, name, safeConfigs(name), partitions(0, count, nodeId, logs))));
        }
        int present = known.partitions().size();
        boolean same = id.equals(known.id()) || id.equals(TopicId.ZERO);
        return same && count > present
                ? List.of(new PartitionsAdded(known.id(), partitions(present, count, nodeId, logs)))
                : List.of();
    }

    private static List<PartitionRegistration> partitions(int first, int count, int nodeId, List<FoundLog> logs) {
        int epoch = logs.stream().mapToInt(FoundLog::latestLeaderEpoch).max().orElse(-1) + 1;
        return IntStream.range(first, count)
                .mapToObj(partition ->
                        new PartitionRegistration(partition, nodeId, epoch, 0, List.of(nodeId), List.of(nodeId)))
                .toList();
    }
}
