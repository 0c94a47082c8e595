package io.millrace.metadata.delta;

import io.millrace.common.collection.PersistentList;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The changes to one topic between two metadata images. Immutable.
 *
 * @param previous the topic in the earlier image; empty if it has been created since
 * @param changedPartitions the current registrations of the partitions that are new or have changed, ordered by index
 */
public record TopicDelta(
        Optional<TopicRegistration> previous,
        TopicRegistration current,
        List<PartitionRegistration> changedPartitions) {

    static TopicDelta between(Optional<TopicRegistration> previous, TopicRegistration current) {
        if (previous.isEmpty()) {
            return new TopicDelta(previous, current, current.partitions());
        }
        List<PartitionRegistration> changed = new ArrayList<>();
        PersistentList.forEachChange(previous.get().partitions(), current.partitions(), changed::add);
        return new TopicDelta(previous, current, List.copyOf(changed));
    }

    public boolean created() {
        return previous.isEmpty();
    }

    /** Returns whether the topic is new or its overrides differ. See also {@link MetadataDelta#brokerConfigsChanged}. */
    public boolean configChanged() {
        return previous.isEmpty() || !previous.get().overrides().equals(current.overrides());
    }

    /** Returns the partition as it was in the earlier image; empty if it is new. */
    public Optional<PartitionRegistration> previousPartition(int index) {
        return previous.flatMap(topic -> topic.partition(index));
    }

    /**
     * Returns whether the topic is new, or its name or partition count differs. The name can differ if the topic has been
     * deleted and restored.
     */
    public boolean nameOrSizeChanged() {
        return previous.isEmpty()
                || !previous.get().name().equals(current.name())
                || previous.get().partitions().size() != current.partitions().size();
    }

    boolean isEmpty() {
        return changedPartitions.isEmpty() && !configChanged() && !nameOrSizeChanged();
    }
}
