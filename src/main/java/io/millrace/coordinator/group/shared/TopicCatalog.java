package io.millrace.coordinator.group.shared;

import io.millrace.common.TopicId;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** The topics there are, as the assignors need them. Port; the implementation answers from an immutable snapshot of the metadata. */
public interface TopicCatalog {
    /** A topic. */
    record Topic(TopicId id, String name, int partitionCount) {
        private long hash() {
            long bits = id.mostSignificantBits() * 31 + id.leastSignificantBits();
            return (bits * 31 + partitionCount) * 0x9E37_79B9_7F4A_7C15L;
        }
    }

    /** A number from 0 on that rises whenever a topic is created, deleted or gets more partitions. It may also rise otherwise. */
    long version();

    Optional<Topic> byName(String name);

    Optional<Topic> byId(TopicId id);

    /** Racks of the nodes that have a replica of a partition; empty when they do not say. */
    default Set<String> racksOf(TopicId id, int partition) {
        return Set.of();
    }

    /**
     * Whether a position that was committed for {@code topicId} is one in the topic that has the name now. It is while the id is not
     * known, or the name is nobody's.
     */
    default boolean isStill(String name, TopicId topicId) {
        return topicId.equals(TopicId.ZERO)
                || byName(name).map(topic -> topic.id().equals(topicId)).orElse(true);
    }

    /** A number that changes when one of these topics comes, goes, is made anew or grows; 0 where none is there. */
    default long hashOf(SortedSet<String> names) {
        long hash = 0;
        for (String name : names) {
            hash = byName(name).map(Topic::hash).orElse(0L) + 31 * hash;
        }
        return hash;
    }

    /** Every topic, for subscriptions by regular expression. */
    Collection<Topic> all();
}
