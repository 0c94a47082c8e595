package io.millrace.metadata;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What the metadata records about deleted topics. A broker destroys a topic's records only if it finds the topic here, never because
 * the topic is absent from the image. Immutable.
 *
 * @param holders the brokers that may still have logs of each deleted topic. A broker stays in the set, however long it is down, until
 *     it has erased its logs or is removed from the cluster.
 * @param restorable the deleted topics that can be restored
 * @param purged the topics that were most recently deleted permanently. Their backups in remote storage may be deleted.
 * @param restored the existing topics that were restored with their logs, as they were at their last deletion
 * @param skipped the markers that the restorable and the restored topics have missed, if the coordinators record them
 */
public record DeletionImage(
        Map<TopicId, Set<Integer>> holders,
        Map<TopicId, SoftDeletedTopic> restorable,
        Map<TopicId, MetadataChange.TopicPurged> purged,
        Map<TopicId, SoftDeletedTopic> restored,
        Map<TopicId, SkippedMarkers> skipped) {
    public static final DeletionImage NONE = new DeletionImage(Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    /** The number of purged topics that are remembered at least. The oldest are forgotten in batches. */
    static final int PURGED_KEPT = 10_000;

    private static final int PURGED_BATCH = 1_000;

    /** Replaces the partition epoch in {@code restored}, which has no other use there. See {@link #transactionsResolved}. */
    private static final int RESOLVED = -1;

    public DeletionImage {
        holders = PersistentMap.copyOf(holders);
        restorable = PersistentMap.copyOf(restorable);
        purged = PersistentMap.copyOf(purged);
        restored = PersistentMap.copyOf(restored);
        skipped = PersistentMap.copyOf(skipped);
    }

    /** Returns the leader epoch in which a restored partition was deleted; -1 if it was never restored. */
    public int epochBeforeRestore(TopicId id, int partition) {
        return beforeRestore(id, partition)
                .map(PartitionRegistration::leaderEpoch)
                .orElse(-1);
    }

    /** Returns whether every transaction that is still open in a restored partition is known to be running at its coordinator. */
    public boolean transactionsResolved(TopicId id, int partition) {
        return beforeRestore(id, partition)
                .filter(before -> before.partitionEpoch() == RESOLVED)
                .isPresent();
    }

    /** Returns the changes that record {@link #transactionsResolved} for partitions of a restored topic. */
    public List<MetadataChange> resolveTransactions(TopicId id, Set<Integer> partitions) {
        SoftDeletedTopic deleted = Objects.requireNonNull(restored.get(id));
        TopicRegistration topic = deleted.topic();
        List<PartitionRegistration> marked = topic.partitions().stream()
                .map(old -> partitions.contains(old.partition())
                        ? new PartitionRegistration(
                                old.partition(), old.leader(), old.leaderEpoch(), RESOLVED, old.replicas(), old.isr())
                        : old)
                .toList();
        return restoreOf(deleted.withTopic(new TopicRegistration(id, topic.name(), topic.overrides(), marked)));
    }

    /** Returns whether the outcome of every transaction that has ended without this topic is recorded. */
    public boolean hasAllOutcomes(TopicId id) {
        SkippedMarkers markers = skipped.get(id);
        return markers != null && !markers.isFull();
    }

    private Optional<PartitionRegistration> beforeRestore(TopicId id, int partition) {
        return Optional.ofNullable(restored.get(id))
                .flatMap(deleted -> deleted.topic().partition(partition));
    }

    /** Returns whether the latest restore of a topic changed its name. */
    public boolean isRenamed(TopicRegistration topic) {
        SoftDeletedTopic deleted = restored.get(topic.id());
        return deleted != null && !deleted.topic().name().equals(topic.name());
    }

    /** Returns the changes that rebuild all but the holders, once the topics exist. Restores are repeated, which every version can read. */
    List<MetadataChange> toChanges() {
        List<MetadataChange> changes = new ArrayList<>(purged.values());
        restored.values().forEach(topic -> changes.addAll(restoreOf(topic)));
        restorable.forEach((id, topic) -> changes.add(new MetadataChange.TopicSoftDeleted(id, Optional.of(topic))));
        skipped.forEach((id, markers) -> changes.add(new MetadataChange.MarkersSkipped(id, markers.all())));
        return changes;
    }

    /** Returns the changes that mark an existing topic as restored from {@code deleted}. */
    public static List<MetadataChange> restoreOf(SoftDeletedTopic deleted) {
        TopicId id = deleted.topic().id();
        return List.of(
                new MetadataChange.TopicSoftDeleted(id, Optional.of(deleted)),
                new MetadataChange.TopicSoftDeleted(id, Optional.empty()));
    }

    /** Returns whether the brokers keep their logs of a deleted topic, so that it can be restored. */
    public boolean keepsLogs(TopicId id) {
        SoftDeletedTopic deleted = restorable.get(id);
        return deleted != null && deleted.logsKept();
    }

    /** Returns the topics that have become restorable, have ceased to be, or have changed since an earlier image. */
    public Set<TopicId> restorableChangedSince(DeletionImage before) {
        Set<TopicId> changed = new HashSet<>();
        PersistentMap.copyOf(restorable).forEachKeyChangedSince(PersistentMap.copyOf(before.restorable), changed::add);
        return changed;
    }

    /** As {@link #restorableChangedSince}, and the topics that have been restored or, after that, deleted. */
    public Set<TopicId> changedSince(DeletionImage before) {
        Set<TopicId> changed = restorableChangedSince(before);
        PersistentMap.copyOf(restored).forEachKeyChangedSince(PersistentMap.copyOf(before.restored), changed::add);
        return changed;
    }

    /** Returns whether this broker has yet to erase its logs of a deleted topic. Early versions recorded no holders. */
    public boolean awaitsErasure(TopicId id, int nodeId) {
        Set<Integer> brokers = holders.get(id);
        return brokers != null && !keepsLogs(id) && (brokers.isEmpty() || brokers.contains(nodeId));
    }

    /** Returns whether a user asked to erase a topic at once. */
    public boolean isPurgeRequested(TopicId id) {
        MetadataChange.TopicPurged purge = purged.get(id);
        return purge != null && purge.requested();
    }

    /** Also returns true if the topic had expired before a user purged its name, which the metadata forgets at the expiry. */
    public boolean isPurgeRequested(TopicId id, String name) {
        MetadataChange.TopicPurged own = purged.get(id);
        return own != null
                && (own.requested()
                        || purged.values().stream()
                                .anyMatch(later -> later.version() > own.version()
                                        && later.name().filter(name::equals).isPresent()));
    }

    /** Returns the topics that users have purged since an earlier image. */
    public Set<TopicId> purgesRequestedSince(DeletionImage before) {
        Set<TopicId> ids = new HashSet<>();
        PersistentMap.copyOf(purged).forEachKeyChangedSince(PersistentMap.copyOf(before.purged), ids::add);
        ids.removeIf(id -> !isPurgeRequested(id));
        return ids;
    }

    /** Forgets a topic if {@code brokers} is empty. */
    DeletionImage withHolders(TopicId id, Optional<Set<Integer>> brokers) {
        return new DeletionImage(with(holders, id, brokers), restorable, purged, restored, skipped);
    }

    /** Removes a holder of a deleted topic, and forgets the topic after the last one. */
    DeletionImage withoutHolder(TopicId id, int nodeId) {
        Set<Integer> left = new HashSet<>(holders.getOrDefault(id, Set.of()));
        left.remove(nodeId);
        return withHolders(id, left.isEmpty() ? Optional.empty() : Optional.of(Set.copyOf(left)));
    }

    DeletionImage withRestorable(TopicId id, Optional<SoftDeletedTopic> topic) {
        return new DeletionImage(holders, with(restorable, id, topic), purged, restored, skipped);
    }

    /** Records that a restorable topic exists again. */
    DeletionImage withRestored(TopicId id) {
        Optional<SoftDeletedTopic> before =
                Optional.ofNullable(restorable.get(id)).filter(SoftDeletedTopic::logsKept);
        return new DeletionImage(
                holders, with(restorable, id, Optional.empty()), purged, with(restored, id, before), skipped);
    }

    DeletionImage withDeleted(TopicId id, Set<Integer> brokers) {
        return new DeletionImage(
                with(holders, id, Optional.of(brokers)),
                restorable,
                purged,
                with(restored, id, Optional.empty()),
                skipped);
    }

    DeletionImage withPurged(MetadataChange.TopicPurged purge) {
        PersistentMap<TopicId, MetadataChange.TopicPurged> next =
                PersistentMap.copyOf(purged).with(purge.topicId(), purge);
        if (next.size() > PURGED_KEPT + PURGED_BATCH) {
            List<MetadataChange.TopicPurged> oldest = next.values().stream()
                    .sorted(Comparator.comparingLong(MetadataChange.TopicPurged::version)
                            .thenComparing(one -> one.topicId().toString()))
                    .limit(PURGED_BATCH)
                    .toList();
            for (MetadataChange.TopicPurged old : oldest) {
                next = next.without(old.topicId());
            }
        }
        return new DeletionImage(holders, restorable, next, restored, with(skipped, purge.topicId(), Optional.empty()));
    }

    DeletionImage withSkipped(MetadataChange.MarkersSkipped change) {
        SkippedMarkers all =
                skipped.getOrDefault(change.topicId(), SkippedMarkers.NONE).with(change.markers());
        return new DeletionImage(
                holders, restorable, purged, restored, with(skipped, change.topicId(), Optional.of(all)));
    }

    /** A mirror or an adopted log can bring a purged ID back. */
    DeletionImage withCreated(TopicId id) {
        return purged.containsKey(id)
                ? new DeletionImage(holders, restorable, with(purged, id, Optional.empty()), restored, skipped)
                : this;
    }

    private static <V> Map<TopicId, V> with(Map<TopicId, V> map, TopicId id, Optional<V> value) {
        PersistentMap<TopicId, V> persistent = PersistentMap.copyOf(map);
        return value.isPresent() ? persistent.with(id, value.get()) : persistent.without(id);
    }
}
