package io.millrace.coordinator.group.assignor;

import io.millrace.common.TopicId;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** A set of partitions by topic. Both are sorted, so that equal sets serialize to equal records. Immutable. */
public final class PartitionSet {
    private static final Comparator<TopicId> BY_BITS =
            Comparator.comparingLong(TopicId::mostSignificantBits).thenComparingLong(TopicId::leastSignificantBits);

    public static final PartitionSet EMPTY = new PartitionSet(new TreeMap<>(BY_BITS));

    private final Map<TopicId, SortedSet<Integer>> byTopic;

    private PartitionSet(Map<TopicId, SortedSet<Integer>> byTopic) {
        this.byTopic = byTopic;
    }

    /** Builds a partition set. Not thread-safe. */
    public static final class Builder {
        private final Map<TopicId, SortedSet<Integer>> byTopic = new TreeMap<>(BY_BITS);

        /** Adds a partition, ignoring duplicates. */
        public Builder add(TopicId topic, int partition) {
            byTopic.computeIfAbsent(topic, _ -> new TreeSet<>()).add(partition);
            return this;
        }

        /** Adds partitions of a topic. The collection may be empty. */
        public Builder addAll(TopicId topic, Collection<Integer> partitions) {
            partitions.forEach(partition -> add(topic, partition));
            return this;
        }

        /** Builds the set. The builder must not be used afterwards. */
        public PartitionSet build() {
            return byTopic.isEmpty() ? EMPTY : new PartitionSet(byTopic);
        }
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns a view of the partitions by topic, in ascending order. */
    public Map<TopicId, SortedSet<Integer>> byTopic() {
        return Collections.unmodifiableMap(byTopic);
    }

    public boolean contains(TopicId topic, int partition) {
        SortedSet<Integer> partitions = byTopic.get(topic);
        return partitions != null && partitions.contains(partition);
    }

    public boolean isEmpty() {
        return byTopic.isEmpty();
    }

    public int count() {
        return byTopic.values().stream().mapToInt(Collection::size).sum();
    }

    /** Returns the partitions that match the predicate. */
    public PartitionSet filter(BiPredicate<TopicId, Integer> keep) {
        Builder kept = builder();
        byTopic.forEach((topic, partitions) -> partitions.stream()
                .filter(partition -> keep.test(topic, partition))
                .forEach(partition -> kept.add(topic, partition)));
        return kept.build();
    }

    public PartitionSet intersect(PartitionSet other) {
        return filter(other::contains);
    }

    public PartitionSet minus(PartitionSet other) {
        return filter((topic, partition) -> !other.contains(topic, partition));
    }

    public PartitionSet plus(PartitionSet other) {
        Builder both = builder();
        byTopic.forEach(both::addAll);
        other.byTopic.forEach(both::addAll);
        return both.build();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionSet that && byTopic.equals(that.byTopic);
    }

    @Override
    public int hashCode() {
        return byTopic.hashCode();
    }

    @Override
    public String toString() {
        return new LinkedHashMap<>(byTopic).toString();
    }
}
