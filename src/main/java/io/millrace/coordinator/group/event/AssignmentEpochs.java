package io.millrace.coordinator.group.event;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.assignor.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The epoch at which each of a member's partitions was assigned to it (KIP-1251). No other member has owned the
 * partition since, so a commit with that epoch or a later one cannot come from a zombie. Immutable.
 */
public record AssignmentEpochs(Map<TopicId, Map<Integer, Integer>> byTopic) {
    /** The epochs of a member without partitions. */
    public static final AssignmentEpochs NONE = new AssignmentEpochs(Map.of());

    public AssignmentEpochs {
        Map<TopicId, Map<Integer, Integer>> copy = new HashMap<>();
        byTopic.forEach((topic, epochs) -> copy.put(topic, Map.copyOf(epochs)));
        byTopic = Map.copyOf(copy);
    }

    /** Returns the same assignment epoch for all partitions. */
    public static AssignmentEpochs since(int epoch, PartitionSet held) {
        return NONE.next(epoch, held);
    }

    /** Returns the epochs for a new assignment. Retained partitions keep theirs, and new ones get {@code epoch}. */
    AssignmentEpochs next(int epoch, PartitionSet held) {
        Map<TopicId, Map<Integer, Integer>> next = new HashMap<>();
        held.byTopic().forEach((topic, partitions) -> {
            Map<Integer, Integer> epochs = new HashMap<>();
            partitions.forEach(
                    partition -> epochs.put(partition, of(topic, partition).orElse(epoch)));
            next.put(topic, epochs);
        });
        return new AssignmentEpochs(next);
    }

    /** Returns a partition's assignment epoch, or empty if the member does not own it. */
    public OptionalInt of(TopicId topic, int partition) {
        Integer epoch = byTopic.getOrDefault(topic, Map.of()).get(partition);
        return epoch == null ? OptionalInt.empty() : OptionalInt.of(epoch);
    }

    /** Returns the assignment epochs of these owned partitions, in the same order. */
    public List<Integer> of(TopicId topic, Collection<Integer> partitions) {
        List<Integer> epochs = new ArrayList<>(partitions.size());
        partitions.forEach(partition -> epochs.add(of(topic, partition).orElseThrow()));
        return epochs;
    }
}
