package io.millrace.coordinator.group.offset;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The committed and pending offsets of a deleted topic that can be restored. They are stored under a name that no topic can have, so that clients
 * do not see them, and a new topic with the old name does not overwrite them. Stateless.
 */
public final class ParkedOffsets {
    private static final String PREFIX = "deleted/";

    private ParkedOffsets() {}

    public static String nameOf(TopicId topicId) {
        return PREFIX + topicId;
    }

    static boolean isParked(String name) {
        return name.startsWith(PREFIX);
    }

    /** Returns the name under which the offsets of a topic belong; empty if they must be deleted. */
    public static Optional<String> homeOf(TopicId topicId, TopicCatalog topics) {
        return topics.byId(topicId)
                .map(TopicCatalog.Topic::name)
                .or(() -> topics.restorable(topicId).map(deleted -> nameOf(topicId)));
    }

    /** Returns the offset that clients see. That of a topic that has just been restored may not have been moved back yet. */
    static Optional<CommittedOffset> find(
            CommittedOffsets offsets, TopicCatalog topics, String groupId, TopicPartition partition) {
        return offsets.find(groupId, partition)
                .filter(committed ->
                        !isParked(partition.topic()) && topics.isCurrentTopic(partition.topic(), committed.topicId()))
                .or(() -> parked(topics, partition).flatMap(parked -> offsets.find(groupId, parked)));
    }

    /** Returns whether an open transaction may still change the result of {@link #find}. */
    static boolean hasPending(CommittedOffsets offsets, TopicCatalog topics, String groupId, TopicPartition partition) {
        return offsets.hasPending(groupId)
                && (offsets.hasPending(groupId, partition)
                        || parked(topics, partition)
                                .filter(parked -> offsets.hasPending(groupId, parked))
                                .isPresent());
    }

    private static Optional<TopicPartition> parked(TopicCatalog topics, TopicPartition partition) {
        return topics.byName(partition.topic())
                .map(topic -> new TopicPartition(nameOf(topic.id()), partition.partition()));
    }

    /** As {@link #find}, for all offsets of a group. */
    public static Map<TopicPartition, CommittedOffset> visible(
            CommittedOffsets offsets, TopicCatalog topics, String groupId) {
        Map<TopicPartition, CommittedOffset> visible = new LinkedHashMap<>();
        offsets.forEach(groupId, topic -> true, (partition, committed) -> {
            if (isParked(partition.topic())) {
                topics.byId(committed.topicId())
                        .ifPresent(restored -> visible.putIfAbsent(
                                new TopicPartition(restored.name(), partition.partition()), committed));
            } else if (topics.isCurrentTopic(partition.topic(), committed.topicId())) {
                visible.put(partition, committed);
            }
        });
        return visible;
    }
}
