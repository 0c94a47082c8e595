package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.MarkersSkipped;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicPurged;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.PlacementPlanner;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides how long a deleted topic stays restorable, when it is purged, and how it is restored. Restores and purges are ordered by the
 * metadata log, so a topic is never restored while its records are being erased. Stateless.
 */
public final class SoftDeleteDecisions {
    private SoftDeleteDecisions() {}

    /**
     * What a deletion leaves restorable. Immutable.
     *
     * @param remoteOnly whether the local logs are erased, and only the records in remote storage remain
     */
    public record Restorable(long durationMs, boolean remoteOnly) {}

    /**
     * The topics that {@link #expire} has purged. Immutable.
     *
     * @param evicted those that have not expired, but exceed the limit on kept partitions
     */
    public record Purged(List<TopicRegistration> expired, List<TopicRegistration> evicted) {}

    /** Returns what would remain of a topic if it were deleted now; empty if nothing. */
    static Optional<Restorable> restorable(
            BrokerConfig config, ClusterImage image, boolean standalone, TopicRegistration topic) {
        long durationMs = retentionMs(config, image, topic);
        boolean keepsLogs = config.deletedTopicsRetentionMs() > 0
                && (standalone || image.featureLevel() >= ChangeKind.KEPT_LOGS.number());
        boolean remote = hasRemoteRecords(image, topic)
                && (standalone || image.featureLevel() >= ChangeKind.SOFT_DELETED_TOPIC.number());
        return !topic.isView() && durationMs > 0 && (keepsLogs || remote)
                ? Optional.of(new Restorable(durationMs, !keepsLogs))
                : Optional.empty();
    }

    /** Returns how long a topic stays restorable after its deletion. */
    public static long retentionMs(BrokerConfig config, ClusterImage image, TopicRegistration topic) {
        return hasRemoteRecords(image, topic) ? config.remoteDeletedTopicsMs() : config.deletedTopicsRetentionMs();
    }

    public static boolean hasRemoteRecords(ClusterImage image, TopicRegistration topic) {
        return topic.partitions().stream()
                .anyMatch(partition -> image.remoteLogRange(topic.id(), partition.partition())
                        .filter(range -> !range.isEmpty())
                        .isPresent());
    }

    /** Returns the changes that accompany a topic's deletion, and either keep it restorable or purge it. */
    static List<MetadataChange> softDelete(
            BrokerConfig config, ClusterState state, TopicRegistration topic, boolean purge) {
        Optional<Restorable> restorable =
                purge ? Optional.empty() : restorable(config, state.image(), state.controllerEpoch() == 0, topic);
        if (restorable.isEmpty()) {
            return purged(state, topic.id(), purge, Optional.of(topic.name()).filter(name -> purge));
        }
        if (restorable.get().remoteOnly()) {
            return List.of(keep(SoftDeletedTopic.remoteOnly(topic, 0)));
        }
        MetadataChange kept =
                keep(new SoftDeletedTopic(topic, 0, true, state.image().version() + 1));
        return state.isSupported(ChangeKind.SKIPPED_MARKERS)
                        && state.image().topic(InternalTopics.TRANSACTION_STATE).isPresent()
                ? List.of(kept, new MarkersSkipped(topic.id(), List.of()))
                : List.of(kept);
    }

    private static MetadataChange keep(SoftDeletedTopic deleted) {
        return new TopicSoftDeleted(deleted.topic().id(), Optional.of(deleted));
    }

    private static List<MetadataChange> purged(
            ClusterState state, TopicId id, boolean requested, Optional<String> name) {
        return state.controllerEpoch() == 0 || state.featureLevel() >= ChangeKind.PURGED_TOPIC.number()
                ? List.of(new TopicPurged(
                        id,
                        state.image().version(),
                        requested,
                        name.filter(known -> state.isSupported(ChangeKind.PURGED_NAME))))
                : List.of();
    }

    /**
     * Returns the changes after which a deleted topic cannot be restored, and all its records are erased.
     *
     * @param name present if a user has purged all topics with this name
     */
    static List<MetadataChange> purge(ClusterState state, TopicId id, boolean requested, Optional<String> name) {
        List<MetadataChange> changes = new ArrayList<>(List.of(new TopicSoftDeleted(id, Optional.empty())));
        changes.addAll(purged(state, id, requested, name));
        return changes;
    }

    /** Returns the changes that erase the local logs of a deleted topic, if they are kept. Its remote records stay restorable. */
    public static List<MetadataChange> eraseLogs(ClusterState state, TopicId id) {
        SoftDeletedTopic deleted = state.softDeleted().get(id);
        if (deleted == null || !deleted.logsKept()) {
            return List.of();
        }
        return hasRemoteRecords(state.image(), deleted.topic())
                ? List.of(keep(deleted.withoutLogs()))
                : purge(state, id, false, Optional.empty());
    }

    /**
     * Sets the expiry time of newly deleted topics, and purges those that have expired. Beyond the limit on kept partitions, it erases the logs of the oldest topics.
     */
    public static Decision<Purged> expire(BrokerConfig config, ClusterState state, long nowMs) {
        List<MetadataChange> changes = new ArrayList<>();
        List<TopicRegistration> expired = new ArrayList<>();
        List<TopicRegistration> evicted = new ArrayList<>();
        long keptPartitions = 0;
        for (SoftDeletedTopic deleted : state.softDeleted().values().stream()
                .sorted(SoftDeletedTopic.OLDEST_FIRST.reversed())
                .toList()) {
            TopicRegistration topic = deleted.topic();
            if (deleted.restorableUntilMs() == 0) {
                long durationMs = retentionMs(config, state.image(), topic);
                changes.add(keep(deleted.until(nowMs + Math.min(durationMs, Long.MAX_VALUE - nowMs))));
            } else if (nowMs >= deleted.restorableUntilMs()) {
                changes.addAll(purge(state, topic.id(), false, Optional.empty()));
                expired.add(topic);
            } else if (deleted.logsKept()) {
                boolean newest = keptPartitions == 0;
                keptPartitions += topic.partitions().size();
                if (!newest && keptPartitions > config.deletedTopicsMaxPartitions()) {
                    changes.addAll(eraseLogs(state, topic.id()));
                    evicted.add(topic);
                }
            }
        }
        return new Decision<>(changes, new Purged(expired, evicted));
    }

    /** Returns the partitions with remote objects whose topic was deleted and cannot be restored. Only a deletion leaves such a range. */
    public static List<PartitionId> purgedRanges(ClusterState state) {
        return state.image().tiers().keySet().stream()
                .filter(key -> state.image().topic(key.topicId()).isEmpty())
                .filter(key -> !state.softDeleted().containsKey(key.topicId()))
                .toList();
    }

    /** Returns the restorable topics with a name, the most recently deleted one first. */
    public static Outcome<List<SoftDeletedTopic>> find(ClusterImage image, String name, Optional<TopicId> id) {
        List<SoftDeletedTopic> found = image.deletions().restorable().values().stream()
                .filter(deleted -> deleted.topic().name().equals(name))
                .filter(deleted -> id.map(deleted.topic().id()::equals).orElse(true))
                .sorted(SoftDeletedTopic.OLDEST_FIRST.reversed())
                .toList();
        return found.isEmpty()
                ? Outcome.refused(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "There is no deleted topic " + name
                                + id.map(one -> " with ID " + one).orElse("")
                                + " that can be restored. It may have been purged, which the broker log records. Run 'millrace topic restore' to list the deleted topics.")
                : Outcome.done(found);
    }

    /** Restores a topic under its original ID, so that it finds its logs, objects and committed offsets. */
    static Decision<Outcome<TopicRestorePlan>> restore(ClusterState state, TopicNameIndex names, RestoreTopic command) {
        String name = command.name();
        Outcome<List<SoftDeletedTopic>> found = find(state.image(), name, command.id());
        if (found instanceof Outcome.Refused<?>) {
            return new Decision<>(List.of(), found.propagate());
        }
        SoftDeletedTopic deleted = found.orElseThrow().get(0);
        TopicId id = deleted.topic().id();
        String newName = command.newName().orElse(name);
        if (newName.equals(name) && state.image().topic(name).isPresent()) {
            return reject(
                    Reason.TOPIC_ALREADY_EXISTS,
                    "Topic " + name
                            + " already exists. Restore the deleted topic under a different name (--as), or delete the"
                            + " existing topic first.");
        }
        if (!newName.equals(name) && (InternalTopics.contains(newName) || InternalTopics.isReplayed(newName))) {
            return reject(
                    Reason.INVALID_TOPIC,
                    "The name " + newName + " is reserved for an internal topic. Choose a different name.");
        }
        Optional<OperationError> unusable = TopicDecisions.validateName(state.image(), names, newName);
        if (unusable.isPresent()) {
            return new Decision<>(List.of(), new Outcome.Refused<>(unusable.get()));
        }
        Optional<String> unfinished = deleted.logsKept() ? Optional.empty() : state.unfinishedDeletion(id, name);
        if (unfinished.isPresent()) {
            return reject(Reason.INVALID_REQUEST, unfinished.get());
        }
        if (PlacementPlanner.of(state.image()).available().isEmpty()) {
            return reject(
                    Reason.INVALID_REQUEST, "No broker is currently available to host " + name + ". Retry later.");
        }
        ReplicaPlacement placement = new ReplicaPlacement(state.image());
        TopicRestorePlan plan = TopicRestorePlan.of(
                state.image(), deleted, newName, command.reports(), partition -> placement.restore(newName, partition));
        if (!plan.missing().isEmpty() && !command.allowMissing()) {
            return reject(
                    Reason.INVALID_REQUEST,
                    "The topic was not restored, because it may be incomplete. "
                            + plan.missing().get(0) + ".");
        }
        return new Decision<>(
                List.of(
                        new DeletedTopicForgotten(id),
                        new TopicCreated(plan.topic()),
                        new TopicSoftDeleted(id, Optional.empty())),
                Outcome.done(plan));
    }

    private static Decision<Outcome<TopicRestorePlan>> reject(Reason reason, String message) {
        return new Decision<>(List.of(), Outcome.refused(reason, message));
    }
}
