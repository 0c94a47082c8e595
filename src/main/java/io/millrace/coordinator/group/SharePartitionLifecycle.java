package io.millrace.coordinator.group;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.AlterSharedTopics;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.DeleteShareState;
import io.millrace.coordinator.group.command.InitializeShareState;
import io.millrace.coordinator.group.command.ShareStateDeleted;
import io.millrace.coordinator.group.command.ShareStateInitialized;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import io.millrace.coordinator.group.migration.Groups;
import io.millrace.coordinator.group.offset.ParkedOffsets;
import io.millrace.coordinator.group.share.ShareGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tracks which partitions of share groups have state in {@code coordinator.share}. A partition is not assigned until
 * its state is initialized, and a group is deleted only after its state is. Owned by its coordinator.
 */
final class SharePartitionLifecycle {
    private final Groups groups;
    private final TopicCatalog catalog;
    private final ShareEpochs epochs;

    /** So that the deletion of a topic does not scan the groups of other types. */
    private final Map<String, ShareGroup> shareGroups = new LinkedHashMap<>();

    /** Requests waiting for a group deletion. Bounded by the requests in flight. */
    private final Map<String, List<ReplyToken<DeleteGroup.Reply>>> deleting = new HashMap<>();

    SharePartitionLifecycle(Groups groups, TopicCatalog catalog, ShareEpochs epochs) {
        this.groups = groups;
        this.catalog = catalog;
        this.epochs = epochs;
    }

    /** Requests initialization of the partitions that have no state. They are not assigned until then. */
    void initializeMissing(
            ShareGroup group, List<String> topicsFromBeginning, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (!group.mayNeedInitialization(decisionBuilder.nowMs())) {
            return;
        }
        for (String name : group.subscriptions().names()) {
            catalog.byName(name).ifPresent(topic -> {
                List<Integer> known = Optional.ofNullable(group.initialized().get(topic.id()))
                        .map(SharedTopic::partitions)
                        .orElse(List.of());
                if (known.size() < topic.partitionCount()
                        && group.initializing().add(topic.id())) {
                    // An administrator may have set the offsets of any subset of the partitions.
                    Set<Integer> present = Set.copyOf(known);
                    List<Integer> missing = IntStream.range(0, topic.partitionCount())
                            .filter(partition -> !present.contains(partition))
                            .boxed()
                            .toList();
                    decisionBuilder.addEffect(new InitializeShareState(
                            group.groupId(),
                            List.of(new SharedTopic(topic.id(), name, missing)),
                            topicsFromBeginning.contains(name) || isContinuation(group, topic)));
                }
            });
        }
        if (group.initializing().isEmpty()) {
            group.markFullyInitialized();
        }
    }

    /**
     * Returns whether a topic has grown or was recreated since the group began to consume it. The reset policy would skip
     * the records that arrive before the first fetch. A recreated view is different, because it has the old records.
     */
    private boolean isContinuation(ShareGroup group, TopicCatalog.Topic topic) {
        return group.initialized().containsKey(topic.id())
                || (!catalog.isView(topic.id())
                        && group.initialized().values().stream()
                                .anyMatch(known -> known.name().equals(topic.name())));
    }

    /** Records the initialized partitions. Failures are retried on the next heartbeat. */
    void onStateInitialized(
            ShareStateInitialized done,
            ReplyToken<ShareStateInitialized.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.respond(replyTo, new ShareStateInitialized.Reply());
        Optional<ShareGroup> found = groups.share(done.groupId());
        if (found.isEmpty()) {
            return;
        }
        ShareGroup group = found.get();
        done.error()
                .filter(why -> why.reason() == Reason.POLICY_VIOLATION)
                .ifPresent(why -> group.failInitialization(why, decisionBuilder.nowMs()));
        Map<TopicId, SharedTopic> all = new LinkedHashMap<>(group.initialized());
        for (SharedTopic topic : done.topics()) {
            group.initializing().remove(topic.topicId());
            if (done.error().isPresent()) {
                continue;
            }
            add(all, topic);
        }
        if (!all.equals(group.initialized())) {
            decisionBuilder.emit(new ShareGroupEvent.StatesKept(group.groupId(), List.copyOf(all.values())));
            // A pending target assignment will include them.
            if (!WrappingEpoch.isAfter(group.groupEpoch(), group.targetEpoch())) {
                epochs.bump(group, RebalanceCause.requested("share partitions were initialized"), decisionBuilder);
            }
        }
    }

    /** Adds or removes topics because an administrator alters or deletes offsets. */
    void alterTopics(
            AlterSharedTopics alterTopics,
            ReplyToken<AlterSharedTopics.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ShareGroup> known = groups.share(alterTopics.groupId());
        Optional<OperationError> refusal = ShareGroup.checkGroupType(groups.byId(alterTopics.groupId()))
                .or(() -> known.flatMap(ShareGroup::validateDeleteGroup));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        Map<TopicId, SharedTopic> all =
                new LinkedHashMap<>(known.map(ShareGroup::initialized).orElse(Map.of()));
        alterTopics.removed().forEach(all::remove);
        alterTopics.added().forEach(topic -> add(all, topic));
        if (!all.equals(known.map(ShareGroup::initialized).orElse(Map.of()))) {
            ShareGroup group = groups.shareToJoin(alterTopics.groupId());
            decisionBuilder.emit(new ShareGroupEvent.StatesKept(alterTopics.groupId(), List.copyOf(all.values())));
            decisionBuilder.emit(
                    new ShareGroupEvent.GroupEpoch(alterTopics.groupId(), group.nextEpoch(), epochs.hash(group)));
        }
        decisionBuilder.respond(replyTo, new AlterSharedTopics.Reply(List.copyOf(all.values())));
    }

    /** A topic takes over the name from its deleted predecessor, whose state stays while it can be restored. */
    private static void add(Map<TopicId, SharedTopic> all, SharedTopic topic) {
        if (!all.containsKey(topic.topicId())) {
            all.values()
                    .removeIf(known -> known.name().equals(topic.name())
                            && known.partitions().isEmpty());
            all.replaceAll((id, known) -> known.name().equals(topic.name())
                    ? new SharedTopic(id, ParkedOffsets.nameOf(id), known.partitions())
                    : known);
        }
        all.merge(topic.topicId(), topic, SharePartitionLifecycle::merge);
    }

    private static SharedTopic merge(SharedTopic one, SharedTopic other) {
        Set<Integer> partitions = new TreeSet<>(one.partitions());
        partitions.addAll(other.partitions());
        return new SharedTopic(one.topicId(), one.name(), List.copyOf(partitions));
    }

    /** Deletes an empty group after its share state is deleted, so that a new group with the same ID starts fresh. */
    void delete(ShareGroup group, ReplyToken<DeleteGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = group.validateDeleteGroup();
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        deleting.computeIfAbsent(group.groupId(), id -> new ArrayList<>()).add(replyTo);
        decisionBuilder.addEffect(new DeleteShareState(
                group.groupId(), List.copyOf(group.initialized().values()), true));
    }

    /**
     * Removes the state of deleted topics, unless they can be restored or have been. A subscribed topic leaves an entry
     * without partitions, by which its successor is recognized.
     */
    void removeDeletedTopics(Set<TopicId> topicIds, DecisionBuilder<GroupEvent> decisionBuilder) {
        Set<TopicId> deleted = topicIds.stream()
                .filter(id -> ParkedOffsets.homeOf(id, catalog).isEmpty())
                .collect(Collectors.toSet());
        for (ShareGroup share : List.copyOf(shareGroups.values())) {
            if (deleted.stream().anyMatch(share.initialized()::containsKey)) {
                Map<Boolean, List<SharedTopic>> gone = share.initialized().values().stream()
                        .collect(Collectors.partitioningBy(topic -> deleted.contains(topic.topicId())
                                || topic.partitions().isEmpty()));
                List<SharedTopic> kept = new ArrayList<>(gone.getOrDefault(false, List.of()));
                gone.getOrDefault(true, List.of()).stream()
                        .filter(topic -> share.isSubscribedTo(topic.name()))
                        .forEach(topic -> kept.add(new SharedTopic(topic.topicId(), topic.name(), List.of())));
                decisionBuilder.emit(new ShareGroupEvent.StatesKept(share.groupId(), kept));
                decisionBuilder.addEffect(
                        new DeleteShareState(share.groupId(), gone.getOrDefault(true, List.of()), false));
            }
        }
    }

    /** Keeps the index of share groups current. */
    void changed(String groupId) {
        groups.share(groupId)
                .ifPresentOrElse(group -> shareGroups.put(groupId, group), () -> shareGroups.remove(groupId));
    }

    /** Handles the completed deletion of share state, and deletes the group if it was waiting for that. */
    void onStateDeleted(
            ShareStateDeleted done,
            ReplyToken<ShareStateDeleted.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.respond(replyTo, new ShareStateDeleted.Reply());
        List<ReplyToken<DeleteGroup.Reply>> waiting =
                Optional.ofNullable(deleting.remove(done.groupId())).orElse(List.of());
        Optional<ShareGroup> group = groups.share(done.groupId());
        Optional<OperationError> refusal = done.error().or(() -> group.flatMap(ShareGroup::validateDeleteGroup));
        if (refusal.isEmpty()) {
            group.ifPresent(known -> known.tombstones().forEach(decisionBuilder::emit));
        }
        waiting.forEach(token -> refusal.ifPresentOrElse(
                why -> decisionBuilder.reject(token, why),
                () -> decisionBuilder.respond(token, new DeleteGroup.Reply())));
    }
}
