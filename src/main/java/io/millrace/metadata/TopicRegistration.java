package io.millrace.metadata;

import io.millrace.common.PersistentList;
import io.millrace.common.TopicId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metadata of one topic. Immutable.
 *
 * @param overrides the topic-level config overrides, by Kafka config name
 * @param partitions ordered by partition index
 */
public record TopicRegistration(
        TopicId id, String name, Map<String, String> overrides, List<PartitionRegistration> partitions) {
    public TopicRegistration {
        overrides = Map.copyOf(overrides);
        partitions = PersistentList.copyOf(partitions);
    }

    /** Returns the partition with this index; empty if the index is out of range or negative. */
    public Optional<PartitionRegistration> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }

    /** Returns the brokers that host a replica of any of the topic's partitions, in ascending order. */
    public List<Integer> replicaBrokers() {
        return partitions.stream()
                .flatMap(partition -> partition.replicas().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns a copy with the given partitions appended. */
    TopicRegistration withPartitions(List<PartitionRegistration> added) {
        List<PartitionRegistration> all = new ArrayList<>(partitions);
        added.stream()
                .filter(partition -> partition.partition() >= partitions.size())
                .forEach(all::add);
        return new TopicRegistration(id, name, overrides, all);
    }

    /** Returns a copy with the given partitions replaced. If an index occurs more than once, the last one wins. */
    TopicRegistration withReplaced(List<PartitionRegistration> changed) {
        List<PartitionRegistration> all = partitions;
        for (PartitionRegistration partition : changed) {
            all = PersistentList.with(all, partition.partition(), partition);
        }
        return new TopicRegistration(id, name, overrides, all);
    }

    /** Returns a copy with the given config overrides. */
    TopicRegistration withOverrides(Map<String, String> changed) {
        return new TopicRegistration(id, name, changed, partitions);
    }
}
