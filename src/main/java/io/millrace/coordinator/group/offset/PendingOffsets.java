package io.millrace.coordinator.group.offset;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Offsets committed in transactions that have not ended. Owned by the worker of its shard. */
final class PendingOffsets {

    /** The size of one pending offset, without its strings. */
    private static final int OFFSET_BYTES = 380;

    /** The size of an open transaction, or of a group that has pending offsets. */
    private static final int HOLDER_BYTES = 240;

    private final Map<Long, OpenTransaction> byProducer = new HashMap<>();

    /** The pending offsets by group and partition, oldest first. */
    private final Map<String, Map<TopicPartition, List<Pending>>> byGroup = new HashMap<>();

    private final CoordinatorEpochs coordinatorEpochs = new CoordinatorEpochs();
    private long offsetBytes;

    /** The group and partition of an offset. */
    record GroupPartition(String groupId, TopicPartition partition) {}

    /** An open transaction. It stays open until it ends, even if none of its offsets remain. */
    private record OpenTransaction(long producerId, short producerEpoch, Map<GroupPartition, Pending> offsets) {}

    /** A pending offset and the transaction that it belongs to. */
    record InTransaction(long producerId, short producerEpoch, CommittedOffset offset) {}

    private static final class Pending {

        private final OpenTransaction transaction;
        private final CommittedOffset offset;

        /** Whether an offset that was written later has become the committed one. */
        private boolean superseded;

        private Pending(OpenTransaction transaction, CommittedOffset offset) {
            this.transaction = transaction;
            this.offset = offset;
        }
    }

    static long heapBytes(GroupPartition place, String metadata) {
        return OFFSET_BYTES
                + HeapSizes.of(place.groupId())
                + HeapSizes.of(place.partition().topic())
                + HeapSizes.of(metadata);
    }

    void put(long producerId, short producerEpoch, GroupPartition place, CommittedOffset offset) {
        OpenTransaction open = byProducer.computeIfAbsent(
                producerId, id -> new OpenTransaction(id, producerEpoch, new LinkedHashMap<>()));
        Pending pending = new Pending(open, offset);
        Pending replaced = open.offsets().put(place, pending);
        if (replaced != null) {
            removeFromIndex(place, replaced);
        }
        byGroup.computeIfAbsent(place.groupId(), id -> new HashMap<>())
                .computeIfAbsent(place.partition(), partition -> new ArrayList<>(1))
                .add(pending);
        offsetBytes += heapBytes(place, offset.metadata());
    }

    /** Records that a non-transactional commit supersedes all pending offsets of a partition. */
    void supersede(String groupId, TopicPartition partition) {
        pendingFor(groupId, partition).forEach(pending -> pending.superseded = true);
    }

    /**
     * Ends a transaction.
     *
     * @param committed receives the offsets that are committed now, in the order in which they came
     * @return the groups that the transaction had offsets for
     */
    Set<String> end(
            long producerId,
            int coordinatorEpoch,
            boolean commit,
            BiConsumer<GroupPartition, CommittedOffset> committed) {
        coordinatorEpochs.put(producerId, coordinatorEpoch);
        OpenTransaction open = byProducer.remove(producerId);
        if (open == null) {
            return new HashSet<>();
        }
        Set<String> groupIds = new LinkedHashSet<>();
        open.offsets().forEach((place, pending) -> {
            groupIds.add(place.groupId());
            if (commit && !pending.superseded) {
                List<Pending> all = pendingFor(place.groupId(), place.partition());
                all.subList(0, all.indexOf(pending)).forEach(older -> older.superseded = true);
                committed.accept(place, pending.offset);
            }
            removeFromIndex(place, pending);
        });
        return groupIds;
    }

    /** Removes all pending offsets for a group and partition. */
    void remove(GroupPartition place) {
        for (Pending pending : List.copyOf(pendingFor(place.groupId(), place.partition()))) {
            pending.transaction.offsets().remove(place);
            removeFromIndex(place, pending);
        }
    }

    private void removeFromIndex(GroupPartition place, Pending pending) {
        offsetBytes -= heapBytes(place, pending.offset.metadata());
        byGroup.computeIfPresent(place.groupId(), (id, ofGroup) -> {
            ofGroup.computeIfPresent(place.partition(), (partition, all) -> {
                all.remove(pending);
                return all.isEmpty() ? null : all;
            });
            return ofGroup.isEmpty() ? null : ofGroup;
        });
    }

    private List<Pending> pendingFor(String groupId, TopicPartition partition) {
        return byGroup.getOrDefault(groupId, Map.of()).getOrDefault(partition, List.of());
    }

    /** Returns the pending offsets of a partition, oldest first. */
    List<CommittedOffset> of(String groupId, TopicPartition partition) {
        return pendingFor(groupId, partition).stream()
                .map(pending -> pending.offset)
                .toList();
    }

    /** Returns the pending offsets of a partition that a commit would apply, oldest first. */
    List<InTransaction> effective(String groupId, TopicPartition partition) {
        return pendingFor(groupId, partition).stream()
                .filter(pending -> !pending.superseded)
                .map(pending -> new InTransaction(
                        pending.transaction.producerId(), pending.transaction.producerEpoch(), pending.offset))
                .toList();
    }

    /** Returns the producers that have a pending offset for one of these topics. */
    Set<Long> producers(Set<TopicId> topics) {
        return byProducer.values().stream()
                .filter(open ->
                        open.offsets().values().stream().anyMatch(pending -> topics.contains(pending.offset.topicId())))
                .map(OpenTransaction::producerId)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Visits the topic name and ID of each pending offset. */
    void forEachTopic(BiConsumer<String, TopicId> action) {
        byProducer
                .values()
                .forEach(open -> open.offsets()
                        .forEach((place, pending) ->
                                action.accept(place.partition().topic(), pending.offset.topicId())));
    }

    boolean has(String groupId, TopicPartition partition) {
        return !pendingFor(groupId, partition).isEmpty();
    }

    /** Returns a view of a group's partitions that have pending offsets. */
    Set<TopicPartition> of(String groupId) {
        return Collections.unmodifiableSet(
                byGroup.getOrDefault(groupId, Map.of()).keySet());
    }

    /** Returns a view of the groups that have pending offsets. */
    Set<String> groupIds() {
        return Collections.unmodifiableSet(byGroup.keySet());
    }

    boolean has(String groupId) {
        return byGroup.containsKey(groupId);
    }

    /** Returns the epoch of the producer's open transaction in this shard, or empty if there is none. */
    OptionalInt epoch(long producerId) {
        OpenTransaction open = byProducer.get(producerId);
        return open == null ? OptionalInt.empty() : OptionalInt.of(open.producerEpoch());
    }

    CoordinatorEpochs coordinatorEpochs() {
        return coordinatorEpochs;
    }

    long heapBytes() {
        return offsetBytes + (long) (byProducer.size() + byGroup.size()) * HOLDER_BYTES + coordinatorEpochs.heapBytes();
    }
}
