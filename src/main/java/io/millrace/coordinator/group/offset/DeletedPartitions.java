package io.millrace.coordinator.group.offset;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.DeletePartitionOffsets;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupLookup;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the offsets of deleted topics, or moves them to and from their {@link ParkedOffsets parked name}. Works in slices, because one topic can have an offset in every group. A shard without
 * offsets for the topic does no work. Owned by its coordinator.
 */
public final class DeletedPartitions {

    /** A slice ends after it has examined this many offsets and groups. */
    private static final int SLICE_EXAMINED = 100_000;

    private final GroupLookup groups;
    private final CommittedOffsets offsets;
    private final TopicCatalog catalog;

    /** Bounded by the number of topic deletions in flight. */
    private final Deque<Deletion> deletions = new ArrayDeque<>();

    private static final class Deletion {

        private final @Nullable ReplyToken<DeletePartitionOffsets.Reply> replyTo;
        private final Map<TopicPartition, TopicId> partitions = new HashMap<>();
        private final Set<String> topics = new HashSet<>();

        /** The groups that are still to be examined. Listed when the deletion's first slice runs. */
        private @Nullable Iterator<String> groupIds;

        private int count;

        private Deletion(@Nullable ReplyToken<DeletePartitionOffsets.Reply> replyTo) {
            this.replyTo = replyTo;
        }
    }

    public DeletedPartitions(GroupLookup groups, CommittedOffsets offsets, TopicCatalog catalog) {
        this.catalog = catalog;
        this.groups = groups;
        this.offsets = offsets;
    }

    /** Responds when the last offset is deleted. */
    public void deleteOffsets(
            DeletePartitionOffsets deleteOffsets,
            ReplyToken<DeletePartitionOffsets.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Deletion deletion = new Deletion(replyTo);
        boolean anyPending = !offsets.groupsWithPending().isEmpty();
        for (DeletePartitionOffsets.Deleted deleted : deleteOffsets.partitions()) {
            if (anyPending || offsets.refersTo(deleted.partition().topic(), deleted.topicId())) {
                deletion.partitions.put(deleted.partition(), deleted.topicId());
                deletion.topics.add(deleted.partition().topic());
            }
        }
        if (deletion.partitions.isEmpty()) {
            decisionBuilder.respond(replyTo, new DeletePartitionOffsets.Reply(0));
        } else {
            deletions.add(deletion);
            run(decisionBuilder);
        }
    }

    /** Moves the offsets of the topics that were deleted or restored while this shard had no coordinator. */
    public void onLoaded(DecisionBuilder<GroupEvent> decisionBuilder) {
        offsets.forEachTopic((name, id) -> catalog.byId(id)
                .or(() -> catalog.restorable(id))
                .filter(topic -> !ParkedOffsets.homeOf(id, catalog).equals(Optional.of(name)))
                .ifPresent(topic -> {
                    Deletion deletion = new Deletion(null);
                    deletion.topics.add(name);
                    IntStream.range(0, topic.partitionCount())
                            .forEach(partition -> deletion.partitions.put(new TopicPartition(name, partition), id));
                    deletions.add(deletion);
                }));
        if (!deletions.isEmpty()) {
            decisionBuilder.schedule(new GroupTimer.DeletedTopics(), 0);
        }
    }

    /** Runs one slice. */
    public void run(DecisionBuilder<GroupEvent> decisionBuilder) {
        Deletion deletion = deletions.peek();
        if (deletion == null) {
            return;
        }
        Iterator<String> groupIds =
                deletion.groupIds == null ? candidates(deletion).iterator() : deletion.groupIds;
        deletion.groupIds = groupIds;
        int maxCount = deletion.count + OffsetExpiry.SLICE_EVENTS;
        int examined = 0;
        while (groupIds.hasNext() && deletion.count < maxCount && examined < SLICE_EXAMINED) {
            String groupId = groupIds.next();
            examined += 1 + offsets.count(groupId);
            deleteOffsets(groupId, deletion, decisionBuilder);
        }
        if (!groupIds.hasNext()) {
            deletions.remove();
            if (deletion.replyTo != null) {
                decisionBuilder.respond(deletion.replyTo, new DeletePartitionOffsets.Reply(deletion.count));
            }
        }
        if (!deletions.isEmpty()) {
            decisionBuilder.schedule(new GroupTimer.DeletedTopics(), 0);
        }
    }

    private List<String> candidates(Deletion deletion) {
        boolean anyCommitted = deletion.partitions.entrySet().stream()
                .anyMatch(deleted -> offsets.refersTo(deleted.getKey().topic(), deleted.getValue()));
        return anyCommitted
                ? groups.all().stream().map(Group::groupId).toList()
                : List.copyOf(offsets.groupsWithPending());
    }

    private void deleteOffsets(String groupId, Deletion deletion, DecisionBuilder<GroupEvent> decisionBuilder) {
        for (TopicPartition partition : offsets.partitionsOf(groupId, deletion.topics::contains)) {
            TopicId deletedId = deletion.partitions.get(partition);
            if (deletedId == null || isOfNewerTopic(groupId, partition, deletedId)) {
                continue;
            }
            Optional<TopicPartition> home = ParkedOffsets.homeOf(deletedId, catalog)
                    .map(name -> new TopicPartition(name, partition.partition()));
            if (!home.equals(Optional.of(partition))
                    && (home.isEmpty() || copy(groupId, partition, home.get(), deletedId, decisionBuilder))) {
                decisionBuilder.emit(new GroupEvent.OffsetForgotten(groupId, partition));
                deletion.count++;
            }
        }
    }

    /**
     * Copies an offset, unless the group has committed a later one since the restore. Its retention starts again. Pending offsets
     * are copied within their transactions, so that they share the outcome of one that the drain has missed.
     *
     * @return false if the offset must stay, because the target has a pending offset, or still that of another deleted topic
     */
    private boolean copy(
            String groupId,
            TopicPartition from,
            TopicPartition to,
            TopicId topicId,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<TopicId> present = ParkedOffsets.isParked(to.topic())
                ? Optional.empty()
                : offsets.find(groupId, to).map(CommittedOffset::topicId);
        if (present.flatMap(catalog::restorable).isPresent() || offsets.hasPending(groupId, to)) {
            return false;
        }
        long nowMs = decisionBuilder.nowMs();
        if (!present.equals(Optional.of(topicId))) {
            offsets.find(groupId, from)
                    .ifPresent(offset -> decisionBuilder.emit(
                            new GroupEvent.OffsetCommitted(groupId, to, renewed(offset, topicId, nowMs))));
        }
        for (PendingOffsets.InTransaction pending : offsets.effectivePending(groupId, from)) {
            decisionBuilder.emit(new GroupEvent.TransactionalOffsetCommitted(
                    pending.producerId(),
                    pending.producerEpoch(),
                    groupId,
                    to,
                    renewed(pending.offset(), topicId, nowMs)));
        }
        return true;
    }

    private static CommittedOffset renewed(CommittedOffset offset, TopicId topicId, long nowMs) {
        return new CommittedOffset(
                topicId, offset.offset(), offset.leaderEpoch(), offset.metadata(), nowMs, offset.expireTimestampMs());
    }

    /** A tombstone deletes the committed and the pending offsets of a partition, so one offset of a newer topic keeps them all. */
    private boolean isOfNewerTopic(String groupId, TopicPartition partition, TopicId deletedId) {
        return Stream.concat(offsets.find(groupId, partition).stream(), offsets.pending(groupId, partition).stream())
                .map(CommittedOffset::topicId)
                .anyMatch(id -> !id.equals(TopicId.ZERO) && !id.equals(deletedId));
    }
}
