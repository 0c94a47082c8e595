package io.millrace.metadata.controller;

import io.millrace.common.PartitionId;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicShelved;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    static List<MetadataChange> shelve(ClusterState state, TopicRegistration topic) {
        boolean stored = topic.partitions().stream()
                .anyMatch(partition -> state.image()
                        .tier(topic.id(), partition.partition())
                        .filter(mark -> !mark.isEmpty())
                        .isPresent());
        boolean alone = state.controllerEpoch() == 0;
        return stored && (alone || state.isFollowed(ChangeKind.SHELVED_TOPIC))
                ? List.of(new TopicShelved(topic.id(), Optional.of(new SoftDeletedTopic(topic, 0))))
                : List.of();
    }

    /**
     * Expires soft-deleted topics. The reply lists the partitions whose objects may be deleted. It includes only topics
     * that had expired before this decision, so a topic is never restored while its objects are being deleted.
     *
     * @param delayMs how long a deleted topic stays restorable
     */
    public static Decision<List<PartitionId>> sweep(ClusterState state, long nowMs, long delayMs) {
        List<MetadataChange> changes = new ArrayList<>();
        state.shelved().forEach((id, shelved) -> {
            if (shelved.untilMs() == 0 && delayMs > 0) {
                SoftDeletedTopic timed = new SoftDeletedTopic(shelved.topic(), nowMs + delayMs);
                changes.add(new TopicShelved(id, Optional.of(timed)));
            } else if (nowMs >= shelved.untilMs()) {
                changes.add(new TopicShelved(id, Optional.empty()));
            }
        });
        List<PartitionId> over = state.image().tiers().keySet().stream()
                .filter(key -> state.image().topic(key.topicId()).isEmpty())
                .filter(key -> !state.shelved().containsKey(key.topicId()))
                .toList();
        return new Decision<>(changes, over);
    }

    /** Restores a topic under its original ID, so that it finds its objects. */
    public static Decision<Outcome<TopicRegistration>> restore(ClusterState state, RestoreTopic command) {
        String name = command.name();
        Optional<TopicRegistration> found = state.shelved().values().stream()
                .filter(shelved -> shelved.topic().name().equals(name))
                .filter(shelved ->
                        command.id().map(shelved.topic().id()::equals).orElse(true))
                .max(Comparator.comparingLong(shelved -> shelved.untilMs() == 0 ? Long.MAX_VALUE : shelved.untilMs()))
                .map(SoftDeletedTopic::topic);
        if (found.isEmpty()) {
            return refuse(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "Cannot restore deleted topic " + name
                            + command.id().map(id -> " with ID " + id).orElse("")
                            + ": it had no records in remote storage, or they have been deleted.");
        }
        String newName = command.newName().orElse(name);
        if (newName.equals(name) && state.image().topic(name).isPresent()) {
            return refuse(
                    Reason.TOPIC_ALREADY_EXISTS,
                    "Topic " + name
                            + " already exists. Restore the deleted topic under a different name (--as), or delete the"
                            + " existing topic first.");
        }
        if (!newName.equals(name) && (InternalTopics.contains(newName) || InternalTopics.isReplayed(newName))) {
            return refuse(
                    Reason.INVALID_TOPIC,
                    "The name " + newName + " is reserved for an internal topic. Choose a different name.");
        }
        Optional<OperationError> unusable = TopicDecisions.unusable(state.image(), newName);
        if (unusable.isPresent()) {
            return new Decision<>(List.of(), new Outcome.Refused<>(unusable.get()));
        }
        Set<Integer> holders = state.deletedTopics().getOrDefault(found.get().id(), Set.of());
        if (!holders.isEmpty()) {
            return refuse(
                    Reason.INVALID_REQUEST,
                    "The files of " + name + " have not yet been deleted on brokers "
                            + holders.stream().sorted().toList() + ". Retry after the deletion completes.");
        }
        List<Integer> nodes = state.image().reachableBrokers().stream()
                .map(BrokerRegistration::nodeId)
                .sorted()
                .toList();
        if (nodes.isEmpty()) {
            return refuse(
                    Reason.INVALID_REQUEST, "No broker is currently available to host " + name + ". Retry later.");
        }
        TopicRegistration topic = found.get();
        List<PartitionRegistration> partitions = topic.partitions().stream()
                .map(partition -> anew(partition, nodes))
                .toList();
        TopicRegistration restored = new TopicRegistration(topic.id(), newName, topic.overrides(), partitions);
        return new Decision<>(
                List.of(new TopicCreated(restored), new TopicShelved(topic.id(), Optional.empty())),
                Outcome.done(restored));
    }

    /** Reuses the previous brokers where they still exist, and starts a later leader epoch. */
    private static PartitionRegistration anew(PartitionRegistration before, List<Integer> nodes) {
        List<Integer> there =
                before.targetReplicas().stream().filter(nodes::contains).toList();
        List<Integer> replicas = there.isEmpty() ? List.of(nodes.get(before.partition() % nodes.size())) : there;
        return new PartitionRegistration(
                before.partition(),
                replicas.get(0),
                before.leaderEpoch() + 1,
                before.partitionEpoch() + 1,
                replicas,
                replicas);
    }

    private static Decision<Outcome<TopicRegistration>> refuse(Reason reason, String message) {
        return new Decision<>(List.of(), Outcome.refused(reason, message));
    }
}
