package io.millrace.coordinator.group.offset;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.offset.PendingOffsets.GroupPartition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The committed offsets of groups, and the offsets pending in open transactions. Owned by the worker of its shard.
 *
 * <p>A pending offset is invisible until its transaction commits. It then takes effect unless a later commit has been
 * applied meanwhile, because an older commit must never overwrite a newer one.
 */
public final class CommittedOffsets {
    private final Map<String, OffsetTable> committed = new HashMap<>();
    private final TopicRefs topics = new TopicRefs();
    private final PendingOffsets pending = new PendingOffsets();
    private long tableBytes;

    public void put(String groupId, TopicPartition partition, CommittedOffset offset) {
        pending.supersede(groupId, partition);
        store(groupId, partition, offset);
    }

    private void store(String groupId, TopicPartition partition, CommittedOffset offset) {
        OffsetTable table = committed.get(groupId);
        if (table == null) {
            table = new OffsetTable(topics);
            committed.put(groupId, table);
        } else {
            tableBytes -= table.heapBytes();
        }
        table.put(partition, offset);
        tableBytes += table.heapBytes();
    }

    public void remove(String groupId, TopicPartition partition) {
        OffsetTable table = committed.get(groupId);
        if (table != null) {
            tableBytes -= table.heapBytes();
            table.remove(partition);
            if (table.size() == 0) {
                committed.remove(groupId);
            } else {
                tableBytes += table.heapBytes();
            }
        }
        pending.remove(new GroupPartition(groupId, partition));
    }

    /** Stores an offset as pending until the producer's transaction ends. */
    public void putPending(
            long producerId, short producerEpoch, String groupId, TopicPartition partition, CommittedOffset offset) {
        pending.put(producerId, producerEpoch, new GroupPartition(groupId, partition), offset);
    }

    /**
     * Ends a producer's transaction: its offsets are committed or dropped.
     *
     * @return the groups that it had offsets for
     */
    public Set<String> endTransaction(long producerId, int coordinatorEpoch, boolean commit) {
        return pending.end(
                producerId,
                coordinatorEpoch,
                commit,
                (place, offset) -> store(place.groupId(), place.partition(), offset));
    }

    /** Returns the epoch of the producer's open transaction with offsets, or empty if there is none. */
    public OptionalInt pendingEpoch(long producerId) {
        return pending.epoch(producerId);
    }

    CoordinatorEpochs coordinatorEpochs() {
        return pending.coordinatorEpochs();
    }

    public Optional<CommittedOffset> find(String groupId, TopicPartition partition) {
        OffsetTable table = committed.get(groupId);
        return table == null ? Optional.empty() : table.find(partition);
    }

    /** Returns a copy of all committed offsets of a group. */
    public Map<TopicPartition, CommittedOffset> ofGroup(String groupId) {
        Map<TopicPartition, CommittedOffset> copy = new LinkedHashMap<>();
        forEach(groupId, topic -> true, copy::put);
        return copy;
    }

    /** Visits the committed offsets of a group in some topics. The action must not change any offset. */
    void forEach(String groupId, Predicate<String> ofTopics, BiConsumer<TopicPartition, CommittedOffset> action) {
        OffsetTable table = committed.get(groupId);
        if (table != null) {
            table.forEach(ofTopics, action);
        }
    }

    /** Returns a copy of the partitions for which a group has a committed or pending offset. */
    public Set<TopicPartition> partitionsOf(String groupId) {
        return partitionsOf(groupId, topic -> true);
    }

    Set<TopicPartition> partitionsOf(String groupId, Predicate<String> ofTopics) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        forEach(groupId, ofTopics, (partition, offset) -> partitions.add(partition));
        pending.of(groupId).stream()
                .filter(partition -> ofTopics.test(partition.topic()))
                .forEach(partitions::add);
        return partitions;
    }

    /** Returns the number of committed offsets of a group. */
    int count(String groupId) {
        OffsetTable table = committed.get(groupId);
        return table == null ? 0 : table.size();
    }

    /** Whether any group has a committed offset for this topic, or for a topic of this name whose ID is not known. */
    boolean refersTo(String topic, TopicId topicId) {
        return topics.contains(topic, topicId) || topics.contains(topic, TopicId.ZERO);
    }

    /** Visits the name and ID of each topic that has committed or pending offsets, once. */
    void forEachTopic(BiConsumer<String, TopicId> action) {
        Set<Map.Entry<String, TopicId>> all = new LinkedHashSet<>();
        BiConsumer<String, TopicId> collect = (name, id) -> all.add(Map.entry(name, id));
        topics.forEach(collect);
        pending.forEachTopic(collect);
        all.forEach(topic -> action.accept(topic.getKey(), topic.getValue()));
    }

    Set<Long> pendingProducers(Set<TopicId> ofTopics) {
        return pending.producers(ofTopics);
    }

    List<PendingOffsets.InTransaction> effectivePending(String groupId, TopicPartition partition) {
        return pending.effective(groupId, partition);
    }

    Set<String> groupsWithPending() {
        return pending.groupIds();
    }

    List<CommittedOffset> pending(String groupId, TopicPartition partition) {
        return pending.of(groupId, partition);
    }

    boolean contains(String groupId, TopicPartition partition) {
        OffsetTable table = committed.get(groupId);
        return table != null && table.contains(partition);
    }

    /** See {@link OffsetTable#growth}. */
    long growth(String groupId, TopicPartition partition, long extraBytes) {
        OffsetTable table = committed.get(groupId);
        return table == null ? OffsetTable.ROW_ESTIMATE_BYTES + extraBytes : table.growth(partition, extraBytes);
    }

    /** Returns the estimated heap size of a group's committed offsets. */
    long heapBytes(String groupId) {
        OffsetTable table = committed.get(groupId);
        return table == null ? 0 : table.heapBytes();
    }

    /** Returns the estimated heap size of all offsets in the shard. */
    public long heapBytes() {
        return tableBytes + (long) committed.size() * HeapSizes.MAP_ENTRY + topics.heapBytes() + pending.heapBytes();
    }

    boolean hasPending(String groupId, TopicPartition partition) {
        return pending.has(groupId, partition);
    }

    boolean hasPending(String groupId) {
        return pending.has(groupId);
    }
}
