package io.millrace.coordinator.group.offset;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.DrainOffsets;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetDelete;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupLookup;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Handles offset commands for groups of every protocol. Owned by its coordinator. */
public final class OffsetCommandHandler {
    private final GroupSettings.Offsets settings;
    private final GroupLookup groups;
    private final CommittedOffsets offsets;
    private final TopicCatalog topics;
    private final HeapShare heap;

    /** The topics that take no transactional offsets, and until when. Soft state, bounded by the deletions in flight. */
    private final Map<TopicId, Long> closedUntilMs = new HashMap<>();

    public OffsetCommandHandler(
            GroupSettings.Offsets settings,
            GroupLookup groups,
            CommittedOffsets offsets,
            TopicCatalog topics,
            HeapShare heap) {
        this.settings = settings;
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
        this.heap = heap;
    }

    public void commit(
            OffsetCommit commit, ReplyToken<OffsetCommit.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<? extends Group> group = groups.byId(commit.groupId());
        Optional<OperationError> refusal =
                group.map(known -> known.validateOffsetCommit(commit)).orElseGet(() -> validateSimpleCommit(commit));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        OffsetAdmission admission = new OffsetAdmission(commit, group, offsets, heap);
        List<OffsetCommit.PartitionResult> stored =
                new ArrayList<>(commit.offsets().size());
        for (OffsetCommit.PartitionOffset position : commit.offsets()) {
            Optional<OperationError> error = validateTopic(position)
                    .or(() -> validateOpen(commit, position, decisionBuilder.nowMs()))
                    .or(() -> validateMetadata(position))
                    .or(() -> group.flatMap(known -> known.validatePartitionCommit(commit, position)))
                    .or(() -> admission.admit(position));
            if (error.isEmpty()) {
                store(commit, position, decisionBuilder);
            }
            stored.add(new OffsetCommit.PartitionResult(position.partition(), error));
        }
        decisionBuilder.respond(replyTo, new OffsetCommit.Reply(stored));
    }

    /** If the group does not exist, any client that does not claim membership may commit offsets. */
    private static Optional<OperationError> validateSimpleCommit(OffsetCommit commit) {
        if (commit.generationId() < 0) {
            return Optional.empty();
        }
        Reason reason = commit.supportsMemberEpochs() ? Reason.GROUP_ID_NOT_FOUND : Reason.ILLEGAL_GENERATION;
        return Optional.of(new OperationError(
                reason, "Group '" + commit.groupId() + "' does not exist. The member must rejoin the group."));
    }

    /**
     * The topic may have been deleted while the commit was in flight. It must not overwrite an offset of a recreated
     * topic.
     */
    private Optional<OperationError> validateTopic(OffsetCommit.PartitionOffset fetchOffset) {
        boolean there = fetchOffset.topicId().equals(TopicId.ZERO)
                || topics.byId(fetchOffset.topicId()).isPresent();
        return there
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "Cannot commit an offset for " + fetchOffset.partition() + " because the topic was deleted."));
    }

    /** Clients retry after this error, which they also get once the topic is deleted. */
    private Optional<OperationError> validateOpen(
            OffsetCommit commit, OffsetCommit.PartitionOffset position, long nowMs) {
        return commit.transaction().isPresent()
                        && nowMs < closedUntilMs.getOrDefault(position.topicId(), Long.MIN_VALUE)
                ? Optional.of(new OperationError(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "Cannot commit an offset for " + position.partition() + " because the topic is being deleted."))
                : Optional.empty();
    }

    public void drain(
            DrainOffsets drain, ReplyToken<DrainOffsets.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        long nowMs = decisionBuilder.nowMs();
        drain.topics().forEach(id -> closedUntilMs.merge(id, nowMs + drain.closeMs(), Math::max));
        closedUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        decisionBuilder.respond(replyTo, new DrainOffsets.Reply(offsets.pendingProducers(drain.topics())));
    }

    /** Ends the drain of topics that have been deleted, so that they take offsets as soon as they are restored. */
    public void reopen(Set<TopicId> deleted) {
        deleted.forEach(closedUntilMs::remove);
    }

    private Optional<OperationError> validateMetadata(OffsetCommit.PartitionOffset fetchOffset) {
        if (fetchOffset.metadata().length() > settings.metadataMaxBytes()) {
            return Optional.of(new OperationError(
                    Reason.OFFSET_METADATA_TOO_LARGE,
                    "The offset metadata for " + fetchOffset.partition() + " has "
                            + fetchOffset.metadata().length() + " characters, and the maximum is "
                            + settings.metadataMaxBytes() + " (offset.metadata.max.bytes)."));
        }
        return Optional.empty();
    }

    private static void store(
            OffsetCommit commit,
            OffsetCommit.PartitionOffset fetchOffset,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        CommittedOffset committed = new CommittedOffset(
                fetchOffset.topicId(),
                fetchOffset.offset(),
                fetchOffset.leaderEpoch(),
                fetchOffset.metadata(),
                decisionBuilder.nowMs(),
                commit.retentionMs().map(retentionMs -> decisionBuilder.nowMs() + retentionMs));
        decisionBuilder.emit(commit.transaction()
                .<GroupEvent>map(transaction -> new GroupEvent.TransactionalOffsetCommitted(
                        transaction.producerId(),
                        transaction.producerEpoch(),
                        commit.groupId(),
                        fetchOffset.partition(),
                        committed))
                .orElseGet(() -> new GroupEvent.OffsetCommitted(commit.groupId(), fetchOffset.partition(), committed)));
    }

    public void skip(
            SkipRecords skip, ReplyToken<SkipRecords.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<CommittedOffset> current = ParkedOffsets.find(offsets, topics, skip.groupId(), skip.partition());
        long now = current.map(CommittedOffset::offset).orElse(OffsetFetch.NO_OFFSET);
        boolean ofStreams = current.filter(stored -> stored.metadata().equals(SkipRecords.STREAM_METADATA))
                .isPresent();
        boolean starts = skip.cause() == SkipRecords.Cause.STREAM_START;
        boolean advances = skip.offset() > now && (now < 0 || !starts);
        boolean foreign = groups.byId(skip.groupId())
                .filter(group -> switch (skip.cause()) {
                    case OPERATOR -> false;
                    case STREAM_START -> !group.acceptsStreams();
                    // The streams of earlier versions have claimed no offsets.
                    case STREAM_COMMIT ->
                        advances && !(group.acceptsStreamCommits() && (ofStreams || group.hasMembers()));
                })
                .isPresent();
        if (foreign) {
            decisionBuilder.reject(replyTo, GroupErrors.notForStreams(skip.groupId()));
            return;
        }
        long offset = advances ? skip.offset() : now;
        // Other clients keep state in the metadata, as Kafka Streams does, which merely opening a stream must not
        // erase.
        boolean claims =
                starts && current.map(stored -> stored.metadata().isEmpty()).orElse(true);
        if (advances || claims) {
            int leaderEpoch =
                    advances ? -1 : current.map(CommittedOffset::leaderEpoch).orElse(-1);
            String metadata = skip.cause() == SkipRecords.Cause.OPERATOR ? "" : SkipRecords.STREAM_METADATA;
            CommittedOffset committed = new CommittedOffset(
                    skip.topicId(), offset, leaderEpoch, metadata, decisionBuilder.nowMs(), Optional.empty());
            decisionBuilder.emit(new GroupEvent.OffsetCommitted(skip.groupId(), skip.partition(), committed));
        }
        decisionBuilder.respond(replyTo, new SkipRecords.Reply(offset));
    }

    public void fetch(
            OffsetFetch fetch, ReplyToken<OffsetFetch.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal =
                groups.byId(fetch.groupId()).flatMap(group -> group.validateOffsetFetch(fetch));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        List<TopicPartition> partitions = fetch.partitions()
                .orElseGet(() -> ParkedOffsets.visible(offsets, topics, fetch.groupId()).keySet().stream()
                        .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                        .toList());
        decisionBuilder.respond(
                replyTo,
                new OffsetFetch.Reply(partitions.stream()
                        .map(partition -> fetchOffset(fetch, partition))
                        .toList()));
    }

    private OffsetFetch.FetchedOffset fetchOffset(OffsetFetch fetch, TopicPartition partition) {
        if (fetch.requireStable() && ParkedOffsets.hasPending(offsets, topics, fetch.groupId(), partition)) {
            OperationError unstable = new OperationError(
                    Reason.UNSTABLE_OFFSET_COMMIT,
                    "Group " + fetch.groupId() + " has a pending transactional offset commit for " + partition
                            + ". Retry the request.");
            return noOffset(partition, Optional.of(unstable));
        }
        return ParkedOffsets.find(offsets, topics, fetch.groupId(), partition)
                .map(committed -> new OffsetFetch.FetchedOffset(
                        partition, committed.offset(), committed.leaderEpoch(), committed.metadata(), Optional.empty()))
                .orElseGet(() -> noOffset(partition, Optional.empty()));
    }

    private static OffsetFetch.FetchedOffset noOffset(TopicPartition partition, Optional<OperationError> refusal) {
        return new OffsetFetch.FetchedOffset(
                partition, OffsetFetch.NO_OFFSET, OffsetFetch.NO_LEADER_EPOCH, "", refusal);
    }

    public void delete(
            OffsetDelete delete, ReplyToken<OffsetDelete.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<Group> group = groups.byId(delete.groupId());
        Optional<OperationError> refusal = GroupErrors.validateGroupId(delete.groupId())
                .or(() -> group.map(Group::validateOffsetDelete)
                        .orElseGet(() -> Optional.of(GroupErrors.groupNotFound(delete.groupId()))));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        List<OffsetDelete.DeletedOffset> deleted = delete.partitions().stream()
                .map(partition -> new OffsetDelete.DeletedOffset(
                        partition, deleteOne(group.orElseThrow(), partition, decisionBuilder)))
                .toList();
        decisionBuilder.respond(replyTo, new OffsetDelete.Reply(deleted));
    }

    private Optional<OperationError> deleteOne(
            Group group, TopicPartition partition, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.isSubscribedTo(partition.topic())) {
            return Optional.of(new OperationError(
                    Reason.GROUP_SUBSCRIBED_TO_TOPIC,
                    "Group " + group.groupId() + " is subscribed to topic " + partition.topic()
                            + ". Stop its consumers before deleting its offsets."));
        }
        deleteOffset(group.groupId(), partition, decisionBuilder);
        return Optional.empty();
    }

    public void deleteGroup(
            DeleteGroup delete, ReplyToken<DeleteGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<Group> group = groups.byId(delete.groupId());
        Optional<OperationError> refusal = group.map(Group::validateDeleteGroup)
                .orElseGet(() -> Optional.of(GroupErrors.groupNotFound(delete.groupId())));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        offsets.partitionsOf(delete.groupId())
                .forEach(partition -> emitTombstone(delete.groupId(), partition, decisionBuilder));
        group.orElseThrow().tombstones().forEach(decisionBuilder::emit);
        decisionBuilder.respond(replyTo, new DeleteGroup.Reply());
    }

    private boolean deleteOffset(
            String groupId, TopicPartition partition, DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean there = offsets.find(groupId, partition).isPresent() || offsets.hasPending(groupId, partition);
        if (there) {
            emitTombstone(groupId, partition, decisionBuilder);
        }
        return there;
    }

    private static void emitTombstone(
            String groupId, TopicPartition partition, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.emit(new GroupEvent.OffsetForgotten(groupId, partition));
    }
}
