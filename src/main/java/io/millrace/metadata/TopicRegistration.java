package io.millrace.metadata;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metadata of one topic. Immutable.
 *
 * @param id the storage ID, which never changes. Clients see the {@link ClusterImage#publicId}.
 * @param overrides the topic-level config overrides, by Kafka config name
 * @param partitions ordered by partition index
 */
public record TopicRegistration(
        TopicId id, String name, Map<String, String> overrides, List<PartitionRegistration> partitions) {
    public TopicRegistration {
        overrides = Map.copyOf(overrides);
        partitions = PersistentList.copyOf(partitions);
    }

    /** Returns whether this is a view, whose partitions are those of another topic and have no logs of their own. */
    public boolean isView() {
        return !overrides.getOrDefault(ViewRegistration.OF, "").isBlank();
    }

    /**
     * Returns the error message for an operation that a view does not support.
     *
     * @param action what was rejected, to follow "Cannot" and precede the name: {@code produce to}
     */
    public String viewMessage(String action) {
        return "Cannot %s %s: it is a read-only view of topic %s. Use that topic instead."
                .formatted(action, name, overrides.get(ViewRegistration.OF));
    }

    /** Returns the partition with this index; empty if the index is out of range or negative. */
    public Optional<PartitionRegistration> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }

    /** Returns the leader of a partition, or why it has none. */
    public Outcome<Integer> leaderOf(int number) {
        if (partition(number).isEmpty()) {
            return Outcome.refused(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION, "Partition " + name + "-" + number + " does not exist.");
        }
        PartitionRegistration partition = partitions.get(number);
        return partition
                .noLeaderError(name)
                .<Outcome<Integer>>map(Outcome.Refused::new)
                .orElseGet(() -> Outcome.done(partition.leader()));
    }

    /** Returns the brokers that lead any of the partitions, in ascending order. */
    public List<Integer> leaders() {
        return partitions.stream()
                .filter(PartitionRegistration::hasLeader)
                .map(PartitionRegistration::leader)
                .distinct()
                .sorted()
                .toList();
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
    public TopicRegistration withReplaced(List<PartitionRegistration> changed) {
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
