package io.millrace.metadata;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the metadata records about deleted topics. A broker destroys a topic's records only if it finds the topic here, never because
 * the topic is absent from the image. Immutable.
 *
 * @param holders the brokers that may still have logs of each deleted topic. A broker stays in the set, however long it is down, until
 *     it has erased its logs or is removed from the cluster.
 * @param restorable the deleted topics that can be restored
 * @param purged the topics that were most recently deleted permanently. Their backups in remote storage may be deleted.
 * @param restored the existing topics that were restored with their logs, as they were at their last deletion
 * @param skipped the transaction outcomes that 1.0.0-rc1 has recorded for the restorable and the restored topics
 */
public record DeletionImage(
        Map<TopicId, Set<Integer>> holders,
        Map<TopicId, SoftDeletedTopic> restorable,
        Map<TopicId, MetadataChange.TopicPurged> purged,
        Map<TopicId, SoftDeletedTopic> restored,
        Map<TopicId, SkippedMarkers> skipped,
        RestoreStates states) {
    public static final DeletionImage NONE =
            new DeletionImage(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), RestoreStates.NONE);

    /** The number of purged topics that are remembered at least. The oldest are forgotten in batches. */
    static final int PURGED_KEPT = 10_000;

    private static final int PURGED_BATCH = 1_000;

    /** In place of a partition epoch in {@code restored}, it stands for {@link RestoredPartition#transactionsContinue}. */
    private static final int TRANSACTIONS_CONTINUE = -1;

    public DeletionImage {
        holders = PersistentMap.copyOf(holders);
        restorable = PersistentMap.copyOf(restorable);
        purged = PersistentMap.copyOf(purged);
        restored = PersistentMap.copyOf(restored);
        skipped = PersistentMap.copyOf(skipped);
    }

    /** Returns empty unless a partition was restored with its log. */
    public Optional<RestoredPartition> restoredPartition(TopicId id, PartitionRegistration now) {
        int index = now.partition();
        return Optional.ofNullable(restored.get(id))
                .flatMap(deleted -> deleted.topic().partition(index))
                .map(before -> {
                    RestoreState state = states.of(id);
                    return new RestoredPartition(
                            before.leaderEpoch(),
                            index < state.endOffsets().size()
                                    ? state.endOffsets().get(index)
                                    : Long.MAX_VALUE,
                            index < state.renameOffsets().size()
                                    ? state.renameOffsets().get(index)
                                    : 0,
                            before.partitionEpoch() == TRANSACTIONS_CONTINUE,
                            outcomes(id, before, now));
                });
    }

    /** Returns the recorded outcomes that apply to a partition. One that has lost records may lack the markers of earlier transactions. */
    public SkippedMarkers outcomes(TopicId id, PartitionRegistration deleted, PartitionRegistration now) {
        return now.uncleanEpoch() > deleted.leaderEpoch()
                ? SkippedMarkers.NONE
                : skipped.getOrDefault(id, SkippedMarkers.NONE);
    }

    /** Returns a restorable topic, followed by its views as clients saw them; empty if it cannot be restored. */
    public Stream<TopicRegistration> restorableWithViews(TopicId id) {
        return Stream.ofNullable(restorable.get(id))
                .map(SoftDeletedTopic::topic)
                .flatMap(topic -> Stream.concat(
                        Stream.of(topic), states.of(id).views().stream().map(view -> view.over(topic))));
    }

    /** Returns the restorable topic or view with an ID. */
    public Optional<TopicRegistration> findRestorable(TopicId id) {
        return Stream.concat(Stream.of(id), states.byTopic().keySet().stream())
                .flatMap(this::restorableWithViews)
                .filter(found -> found.id().equals(id))
                .findFirst();
    }

    /** Returns this image with only what the conversion of topic IDs needs. */
    DeletionImage onlyIds() {
        return new DeletionImage(
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                new RestoreStates(PersistentMap.empty(), states.swappedIds()));
    }

    /** Returns the changes that rebuild all but the holders, once the topics exist. Restores are repeated, which every version can read. */
    List<MetadataChange> toChanges() {
        List<MetadataChange> changes = new ArrayList<>(purged.values());
        restored.values().forEach(topic -> changes.addAll(restoreOf(topic)));
        restorable.forEach((id, topic) -> changes.add(new MetadataChange.TopicSoftDeleted(id, Optional.of(topic))));
        skipped.forEach((id, markers) -> changes.add(new MetadataChange.MarkersSkipped(id, markers.all())));
        states.byTopic().forEach((id, state) -> changes.add(new MetadataChange.RestoreStateChanged(id, state)));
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
        return new DeletionImage(with(holders, id, brokers), restorable, purged, restored, skipped, states);
    }

    /** Removes a holder of a deleted topic, and forgets the topic after the last one. */
    DeletionImage withoutHolder(TopicId id, int nodeId) {
        Set<Integer> left = new HashSet<>(holders.getOrDefault(id, Set.of()));
        left.remove(nodeId);
        return withHolders(id, left.isEmpty() ? Optional.empty() : Optional.of(Set.copyOf(left)));
    }

    DeletionImage withRestorable(TopicId id, Optional<SoftDeletedTopic> topic) {
        return new DeletionImage(holders, with(restorable, id, topic), purged, restored, skipped, states);
    }

    /** Records that a restorable topic exists again. */
    DeletionImage withRestored(TopicId id) {
        Optional<SoftDeletedTopic> before =
                Optional.ofNullable(restorable.get(id)).filter(SoftDeletedTopic::logsKept);
        return new DeletionImage(
                holders, with(restorable, id, Optional.empty()), purged, with(restored, id, before), skipped, states);
    }

    DeletionImage withDeleted(TopicId id, Set<Integer> brokers) {
        return new DeletionImage(
                with(holders, id, Optional.of(brokers)),
                restorable,
                purged,
                with(restored, id, Optional.empty()),
                skipped,
                states);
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
        return new DeletionImage(
                holders,
                restorable,
                next,
                restored,
                with(skipped, purge.topicId(), Optional.empty()),
                states.without(purge.topicId()));
    }

    DeletionImage withSkipped(MetadataChange.MarkersSkipped change) {
        SkippedMarkers all =
                skipped.getOrDefault(change.topicId(), SkippedMarkers.NONE).with(change.markers());
        return new DeletionImage(
                holders, restorable, purged, restored, with(skipped, change.topicId(), Optional.of(all)), states);
    }

    DeletionImage withState(TopicId id, RestoreState state) {
        return new DeletionImage(holders, restorable, purged, restored, skipped, states.with(id, state));
    }

    /** A mirror or an adopted log can bring a purged ID back. */
    DeletionImage withCreated(TopicId id) {
        return purged.containsKey(id)
                ? new DeletionImage(holders, restorable, with(purged, id, Optional.empty()), restored, skipped, states)
                : this;
    }

    private static <V> Map<TopicId, V> with(Map<TopicId, V> map, TopicId id, Optional<V> value) {
        PersistentMap<TopicId, V> persistent = PersistentMap.copyOf(map);
        return value.isPresent() ? persistent.with(id, value.get()) : persistent.without(id);
    }
}
