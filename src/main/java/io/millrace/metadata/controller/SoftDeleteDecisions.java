package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.PlacementPlanner;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Manages soft deletion: how long a deleted topic with data in remote storage stays restorable, and its restoration.
 * Stateless.
 */
public final class SoftDeleteDecisions {
    private SoftDeleteDecisions() {}

    /**
     * Returns the changes that soft-delete a topic; none if it has no data in remote storage, or if some broker does
     * not support soft deletion.
     */
    static List<MetadataChange> softDelete(ClusterState state, TopicRegistration topic) {
        boolean stored = topic.partitions().stream()
                .anyMatch(partition -> state.image()
                        .remoteLogRange(topic.id(), partition.partition())
                        .filter(mark -> !mark.isEmpty())
                        .isPresent());
        boolean alone = state.controllerEpoch() == 0;
        return stored && (alone || state.isSupported(ChangeKind.SOFT_DELETED_TOPIC))
                ? List.of(new TopicSoftDeleted(topic.id(), Optional.of(new SoftDeletedTopic(topic, 0))))
                : List.of();
    }

    /**
     * Expires soft-deleted topics. The reply lists the partitions whose objects may be deleted. It includes only topics
     * that had expired before this decision, so a topic is never restored while its objects are being deleted.
     *
     * @param delayMs how long a deleted topic stays restorable
     */
    public static Decision<List<PartitionId>> expire(ClusterState state, long nowMs, long delayMs) {
        List<MetadataChange> changes = new ArrayList<>();
        state.softDeleted().forEach((id, shelved) -> {
            if (shelved.restorableUntilMs() == 0 && delayMs > 0) {
                SoftDeletedTopic timed = new SoftDeletedTopic(shelved.topic(), nowMs + delayMs);
                changes.add(new TopicSoftDeleted(id, Optional.of(timed)));
            } else if (nowMs >= shelved.restorableUntilMs()) {
                changes.add(new TopicSoftDeleted(id, Optional.empty()));
            }
        });
        List<PartitionId> over = state.image().tiers().keySet().stream()
                .filter(key -> state.image().topic(key.topicId()).isEmpty())
                .filter(key -> !state.softDeleted().containsKey(key.topicId()))
                .toList();
        return new Decision<>(changes, over);
    }

    /** Restores a topic under its original ID, so that it finds its objects. */
    static Decision<Outcome<TopicRegistration>> restore(
            ClusterState state, TopicNameIndex names, RestoreTopic command) {
        String name = command.name();
        Optional<TopicRegistration> found = state.softDeleted().values().stream()
                .filter(shelved -> shelved.topic().name().equals(name))
                .filter(shelved ->
                        command.id().map(shelved.topic().id()::equals).orElse(true))
                .max(Comparator.comparingLong(
                        shelved -> shelved.restorableUntilMs() == 0 ? Long.MAX_VALUE : shelved.restorableUntilMs()))
                .map(SoftDeletedTopic::topic);
        if (found.isEmpty()) {
            return reject(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "Cannot restore deleted topic " + name
                            + command.id().map(id -> " with ID " + id).orElse("")
                            + ": it had no records in remote storage, or they have been deleted.");
        }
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
        Optional<String> unfinished = state.unfinishedDeletion(found.get().id(), name);
        if (unfinished.isPresent()) {
            return reject(Reason.INVALID_REQUEST, unfinished.get());
        }
        if (PlacementPlanner.of(state.image()).available().isEmpty()) {
            return reject(
                    Reason.INVALID_REQUEST, "No broker is currently available to host " + name + ". Retry later.");
        }
        TopicRegistration topic = found.get();
        ReplicaPlacement placement = new ReplicaPlacement(state.image());
        List<PartitionRegistration> partitions = topic.partitions().stream()
                .map(partition -> placement.restore(newName, partition))
                .toList();
        TopicRegistration restored = new TopicRegistration(topic.id(), newName, topic.overrides(), partitions);
        return new Decision<>(
                List.of(new TopicCreated(restored), new TopicSoftDeleted(topic.id(), Optional.empty())),
                Outcome.done(restored));
    }

    private static Decision<Outcome<TopicRegistration>> reject(Reason reason, String message) {
        return new Decision<>(List.of(), Outcome.refused(reason, message));
    }
}
