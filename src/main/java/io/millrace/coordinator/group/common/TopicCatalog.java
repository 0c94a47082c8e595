package io.millrace.coordinator.group.common;

import io.millrace.common.TopicId;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** The topic metadata that assignors need. The implementation uses an immutable metadata snapshot. */
public interface TopicCatalog {
    record Topic(TopicId id, String name, int partitionCount) {
        private long hash() {
            long bits = id.mostSignificantBits() * 31 + id.leastSignificantBits();
            return (bits * 31 + partitionCount) * 0x9E37_79B9_7F4A_7C15L;
        }
    }

    /**
     * Returns a non-negative version that increases whenever a topic is created, deleted or expanded, and possibly at
     * other times.
     */
    long version();

    Optional<Topic> byName(String name);

    Optional<Topic> byId(TopicId id);

    default boolean isView(TopicId id) {
        return false;
    }

    /**
     * Returns whether one of the topics was restored under another name. Its public ID may have changed between two heartbeats, which
     * an assignment does not show, so a member gets such an assignment in every response.
     */
    default boolean anyRenamed(Set<TopicId> ids) {
        return false;
    }

    /** Returns a deleted topic that can be restored. */
    default Optional<Topic> restorable(TopicId id) {
        return Optional.empty();
    }

    /** Returns the racks of the brokers that host a partition's replicas, or an empty set if they have none. */
    default Set<String> racksOf(TopicId id, int partition) {
        return Set.of();
    }

    /**
     * Returns whether an offset committed for {@code topicId} belongs to the topic that currently has this name. Also
     * true if the ID is unknown or no topic has the name.
     */
    default boolean isCurrentTopic(String name, TopicId topicId) {
        return topicId.equals(TopicId.ZERO)
                || byName(name).map(topic -> topic.id().equals(topicId)).orElse(true);
    }

    /**
     * Returns a hash that changes when one of these topics is created, deleted, recreated or expanded; 0 if none
     * exists.
     */
    default long hashOf(SortedSet<String> names) {
        long hash = 0;
        for (String name : names) {
            hash = byName(name).map(Topic::hash).orElse(0L) + 31 * hash;
        }
        return hash;
    }

    /** Returns all topics, for regular expression subscriptions. */
    Collection<Topic> all();
}
