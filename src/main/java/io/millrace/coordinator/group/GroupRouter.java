package io.millrace.coordinator.group;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ClassicJoin;
import io.millrace.coordinator.group.classic.ClassicRebalance;
import io.millrace.coordinator.group.classic.ClassicRemoval;
import io.millrace.coordinator.group.classic.ClassicSync;
import io.millrace.coordinator.group.command.AlterSharedTopics;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.DeletePartitionOffsets;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.DrainOffsets;
import io.millrace.coordinator.group.command.EndOffsetTransaction;
import io.millrace.coordinator.group.command.ForceRebalance;
import io.millrace.coordinator.group.command.GroupCommandHandler;
import io.millrace.coordinator.group.command.Heartbeat;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetDelete;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.command.ShareStateDeleted;
import io.millrace.coordinator.group.command.ShareStateInitialized;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.command.TransactionVerified;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewNextGroups;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.MemberIds;
import io.millrace.coordinator.group.common.StreamsSettings;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.common.TopicNames;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.consumer.ConsumerHeartbeats;
import io.millrace.coordinator.group.consumer.ConsumerLeave;
import io.millrace.coordinator.group.consumer.ConsumerMembership;
import io.millrace.coordinator.group.consumer.ConsumerSessions;
import io.millrace.coordinator.group.consumer.ConsumerValidation;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.migration.ClassicInConsumerGroup;
import io.millrace.coordinator.group.migration.ClassicRequests;
import io.millrace.coordinator.group.migration.Groups;
import io.millrace.coordinator.group.migration.OnlineDowngrade;
import io.millrace.coordinator.group.migration.OnlineUpgrade;
import io.millrace.coordinator.group.migration.ProtocolConversion;
import io.millrace.coordinator.group.offset.DeletedPartitions;
import io.millrace.coordinator.group.offset.OffsetCommandHandler;
import io.millrace.coordinator.group.offset.OffsetExpiry;
import io.millrace.coordinator.group.offset.OffsetTransactions;
import io.millrace.coordinator.group.share.ShareGroup;
import io.millrace.coordinator.group.streams.StreamsGroup;
import io.millrace.coordinator.group.streams.StreamsHeartbeats;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks up the group for each command and timer and dispatches it to its handler. Owned by its coordinator. */
final class GroupRouter implements GroupCommandHandler {
    private final Groups groups;
    private final ClassicRequests classic;
    private final ClassicRebalance rebalance;
    private final ClassicSync syncs;
    private final ConsumerHeartbeats consumers;
    private final ConsumerSessions consumerSessions;
    private final ConsumerLeave consumerLeaves;
    private final ProtocolConversion conversion;
    private final OffsetCommandHandler offsets;
    private final OffsetTransactions transactions;
    private final OffsetExpiry expiry;
    private final GroupQueries queries;
    private final GroupViews views;
    private final ViewQueues viewQueues;
    private final DeletedPartitions deletedPartitions;
    private final ShareGroups shares;
    private final SharePartitionLifecycle sharePartitionLifecycle;
    private final StreamsGroups streams;
    private final ForcedChanges forced;

    GroupRouter(
            GroupSettings settings,
            ConsumerTimings timings,
            Groups groups,
            TopicCatalog topics,
            MemberIds memberIds,
            ShareGroups shares,
            SharePartitionLifecycle sharePartitionLifecycle,
            StreamsSettings streamsSettings,
            HeapShare heap) {
        this.shares = shares;
        this.sharePartitionLifecycle = sharePartitionLifecycle;
        this.groups = groups;
        TopicNames names = new TopicNames(topics);
        this.rebalance = new ClassicRebalance(settings.classic());
        ClassicRemoval removal = new ClassicRemoval(rebalance);
        this.syncs = new ClassicSync(rebalance, removal);
        ConsumerMembership enrolment = new ConsumerMembership(
                settings.consumer(), topics, new OnlineDowngrade(settings, groups, rebalance, names));
        this.consumerSessions = new ConsumerSessions(timings, enrolment);
        this.consumers = new ConsumerHeartbeats(timings, topics, enrolment, consumerSessions);
        this.consumerLeaves = new ConsumerLeave(enrolment, consumerSessions);
        this.conversion = new ProtocolConversion(groups, new OnlineUpgrade(settings.consumer(), groups, names));
        this.classic = new ClassicRequests(
                groups,
                new ClassicJoin(settings.classic(), rebalance, memberIds),
                syncs,
                removal,
                conversion,
                new ClassicInConsumerGroup(
                        settings.consumer().migration(), consumers, enrolment, consumerSessions, memberIds, names),
                consumerLeaves);
        this.streams = new StreamsGroups(
                groups,
                topics,
                conversion,
                new StreamsHeartbeats(settings.streams().maxSize(), streamsSettings, topics));
        this.offsets = new OffsetCommandHandler(settings.offsets(), groups, groups.offsets(), topics, heap);
        this.transactions = new OffsetTransactions(offsets, groups.offsets());
        this.expiry = new OffsetExpiry(settings.offsets(), groups, groups.offsets());
        this.forced = new ForcedChanges(groups, rebalance, removal, consumerSessions, shares, streams);
        this.queries = new GroupQueries(groups);
        this.views = new GroupViews(groups, topics);
        this.viewQueues = new ViewQueues(groups, views);
        this.deletedPartitions = new DeletedPartitions(groups, groups.offsets(), topics);
    }

    /** Updates the schedules for a group that may have been created, changed or removed. */
    void changed(String groupId) {
        sharePartitionLifecycle.changed(groupId);
        Optional<Group> group = groups.byId(groupId);
        if (group.isPresent()) {
            expiry.changed(group.get());
            viewQueues.changed(group.get());
        } else {
            expiry.removed(groupId);
            viewQueues.removed(groupId);
        }
    }

    @Override
    public void join(JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean streamsInUse = groups.streams(join.groupId())
                .filter(group -> !group.isAbandoned())
                .isPresent();
        if (groups.share(join.groupId()).isPresent()) {
            decisionBuilder.reject(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "Group " + join.groupId() + " is a share group. Use share consumers, or delete the group.");
        } else if (streamsInUse) {
            decisionBuilder.reject(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "Group " + join.groupId()
                            + " is used by a Streams application with group.protocol=streams. Stop all of its instances"
                            + " before switching to the classic protocol.");
        } else {
            classic.join(join, replyTo, decisionBuilder);
        }
    }

    @Override
    public void sync(SyncGroup sync, ReplyToken<SyncGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        classic.sync(sync, replyTo, decisionBuilder);
    }

    @Override
    public void heartbeat(
            Heartbeat heartbeat, ReplyToken<Heartbeat.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        classic.heartbeat(heartbeat, replyTo, decisionBuilder);
    }

    @Override
    public void leave(
            LeaveGroup leave, ReplyToken<LeaveGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        classic.leave(leave, replyTo, decisionBuilder);
    }

    @Override
    public void commitOffsets(
            OffsetCommit commitOffsets,
            ReplyToken<OffsetCommit.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (commitOffsets.transaction().isPresent()) {
            transactions.commit(commitOffsets, commitOffsets.transaction().get(), replyTo, decisionBuilder);
        } else {
            offsets.commit(commitOffsets, replyTo, decisionBuilder);
            classic.onOffsetCommit(commitOffsets, decisionBuilder);
        }
    }

    @Override
    public void onTransactionVerified(
            TransactionVerified onTransactionVerified,
            ReplyToken<TransactionVerified.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        transactions.onVerified(onTransactionVerified, replyTo, decisionBuilder);
    }

    @Override
    public void endOffsetTransaction(
            EndOffsetTransaction end,
            ReplyToken<EndOffsetTransaction.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        transactions.end(end, replyTo, decisionBuilder);
    }

    @Override
    public void fetchOffsets(
            OffsetFetch fetchOffsets,
            ReplyToken<OffsetFetch.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        offsets.fetch(fetchOffsets, replyTo, decisionBuilder);
    }

    @Override
    public void skipRecords(
            SkipRecords skipRecords,
            ReplyToken<SkipRecords.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        offsets.skip(skipRecords, replyTo, decisionBuilder);
    }

    @Override
    public void deleteOffsets(
            OffsetDelete delete, ReplyToken<OffsetDelete.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        offsets.delete(delete, replyTo, decisionBuilder);
    }

    @Override
    public void drainOffsets(
            DrainOffsets drain, ReplyToken<DrainOffsets.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        offsets.drain(drain, replyTo, decisionBuilder);
    }

    @Override
    public void deletePartitionOffsets(
            DeletePartitionOffsets deletePartitionOffsets,
            ReplyToken<DeletePartitionOffsets.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Set<TopicId> topicIds = deletePartitionOffsets.partitions().stream()
                .map(DeletePartitionOffsets.Deleted::topicId)
                .collect(Collectors.toSet());
        offsets.reopen(topicIds);
        sharePartitionLifecycle.removeDeletedTopics(topicIds, decisionBuilder);
        deletedPartitions.deleteOffsets(deletePartitionOffsets, replyTo, decisionBuilder);
    }

    @Override
    public void describe(
            DescribeGroup describe,
            ReplyToken<DescribeGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        queries.describe(describe, replyTo, decisionBuilder);
    }

    @Override
    public void list(
            ListGroups list, ReplyToken<ListGroups.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        queries.list(list, replyTo, decisionBuilder);
    }

    @Override
    public void delete(
            DeleteGroup delete, ReplyToken<DeleteGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (delete.removeMembers()) {
            forced.removeMembers(delete.groupId(), decisionBuilder);
        }
        Optional<ShareGroup> share = groups.share(delete.groupId());
        if (share.isPresent()) {
            sharePartitionLifecycle.delete(share.get(), replyTo, decisionBuilder);
        } else {
            offsets.deleteGroup(delete, replyTo, decisionBuilder);
        }
    }

    @Override
    public void forceRebalance(
            ForceRebalance command,
            ReplyToken<ForceRebalance.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        forced.rebalance(command.groupId(), replyTo, decisionBuilder);
    }

    @Override
    public void history(
            RebalanceHistory history,
            ReplyToken<RebalanceHistory.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        queries.history(history, replyTo, decisionBuilder);
    }

    @Override
    public void view(
            ViewGroups view, ReplyToken<ViewGroups.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        views.view(view, replyTo, decisionBuilder);
    }

    @Override
    public void viewNext(
            ViewNextGroups next,
            ReplyToken<ViewNextGroups.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.respond(replyTo, viewQueues.next(next, decisionBuilder.nowMs()));
    }

    @Override
    public void consumerHeartbeat(
            ConsumerGroupHeartbeat heartbeat,
            ReplyToken<ConsumerGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = ConsumerValidation.validate(heartbeat)
                .or(() -> groups.byId(heartbeat.groupId())
                        .filter(group -> group instanceof ShareGroup || group instanceof StreamsGroup)
                        .map(group -> new OperationError(
                                Reason.GROUP_ID_NOT_FOUND,
                                "Group " + heartbeat.groupId() + " is not a consumer group. It is a "
                                        + group.protocolType() + " group.")));
        boolean joins = heartbeat.memberEpoch() == ConsumerValidation.JOIN_EPOCH;
        if (refusal.isEmpty() && joins) {
            refusal = groups.byId(heartbeat.groupId())
                    .filter(group -> heartbeat.client().isStream(heartbeat.memberId()) && group.hasKafkaMembers())
                    .map(group -> GroupErrors.notForStreams(group.groupId()))
                    .or(() -> conversion.toConsumer(heartbeat.groupId(), decisionBuilder));
        }
        Optional<ConsumerGroup> group = joins && refusal.isEmpty()
                ? Optional.of(groups.consumerToJoin(heartbeat.groupId()))
                : groups.consumer(heartbeat.groupId());
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
        } else if (group.isEmpty()) {
            decisionBuilder.reject(replyTo, GroupErrors.groupNotFound(heartbeat.groupId()));
        } else if (heartbeat.memberEpoch() < 0) {
            consumerLeaves.leave(group.get(), heartbeat, replyTo, decisionBuilder);
        } else {
            consumers.heartbeat(group.get(), heartbeat, replyTo, decisionBuilder);
        }
    }

    @Override
    public void describeConsumer(
            ConsumerGroupDescribe describe,
            ReplyToken<ConsumerGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        queries.describe(describe, replyTo, decisionBuilder);
    }

    @Override
    public void shareHeartbeat(
            ShareGroupHeartbeat heartbeat,
            ReplyToken<ShareGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        shares.heartbeat(heartbeat, replyTo, decisionBuilder);
    }

    @Override
    public void streamsHeartbeat(
            StreamsGroupHeartbeat heartbeat,
            ReplyToken<StreamsGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        streams.heartbeat(heartbeat, replyTo, decisionBuilder);
    }

    @Override
    public void describeStreams(
            StreamsGroupDescribe describe,
            ReplyToken<StreamsGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        streams.describe(describe, replyTo, decisionBuilder);
    }

    @Override
    public void describeShare(
            ShareGroupDescribe describe,
            ReplyToken<ShareGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        shares.describe(describe, replyTo, decisionBuilder);
    }

    @Override
    public void alterSharedTopics(
            AlterSharedTopics change,
            ReplyToken<AlterSharedTopics.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        sharePartitionLifecycle.alterTopics(change, replyTo, decisionBuilder);
    }

    @Override
    public void onShareStateInitialized(
            ShareStateInitialized done,
            ReplyToken<ShareStateInitialized.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        sharePartitionLifecycle.onStateInitialized(done, replyTo, decisionBuilder);
    }

    @Override
    public void onShareStateDeleted(
            ShareStateDeleted done,
            ReplyToken<ShareStateDeleted.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        sharePartitionLifecycle.onStateDeleted(done, replyTo, decisionBuilder);
    }

    void onTimer(GroupTimer timer, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (timer instanceof GroupTimer.OfGroup ofGroup) {
            groups.touch(ofGroup.groupId());
        }
        switch (timer) {
            case GroupTimer.Session session -> onSessionTimeout(session, decisionBuilder);
            case GroupTimer.Revocation revocation -> {
                groups.consumer(revocation.groupId())
                        .ifPresent(group ->
                                consumerSessions.onRevocationTimeout(group, revocation.memberId(), decisionBuilder));
                streams.onRevocationTimeout(revocation, decisionBuilder);
            }
            case GroupTimer.Rejoin rejoin ->
                groups.consumer(rejoin.groupId())
                        .ifPresent(
                                group -> consumerSessions.onRejoinTimeout(group, rejoin.memberId(), decisionBuilder));
            case GroupTimer.JoinPhase join ->
                groups.classic(join.groupId()).ifPresent(group -> rebalance.onJoinTimeout(group, decisionBuilder));
            case GroupTimer.SyncPhase sync ->
                groups.classic(sync.groupId()).ifPresent(group -> syncs.onSyncTimeout(group, decisionBuilder));
            case GroupTimer.OffsetExpiry _ -> expiry.run(decisionBuilder);
            case GroupTimer.DeletedTopics _ -> deletedPartitions.run(decisionBuilder);
        }
    }

    /** Handling the session timeout may convert the group to another protocol. */
    private void onSessionTimeout(GroupTimer.Session session, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ConsumerGroup> consumerGroup = groups.consumer(session.groupId());
        Optional<ShareGroup> share = groups.share(session.groupId());
        if (share.isPresent()) {
            shares.onSessionTimeout(share.get(), session.memberId(), decisionBuilder);
        } else if (groups.streams(session.groupId()).isPresent()) {
            streams.onSessionTimeout(session, decisionBuilder);
        } else if (consumerGroup.isPresent()) {
            consumerSessions.onSessionTimeout(consumerGroup.get(), session.memberId(), decisionBuilder);
        } else {
            classic.onSessionTimeout(session, decisionBuilder);
        }
    }

    /** Starts the session of every loaded member, and makes groups that exceed the size limit shrink. */
    void onLoaded(DecisionBuilder<GroupEvent> decisionBuilder) {
        expiry.scheduleNext(decisionBuilder);
        deletedPartitions.onLoaded(decisionBuilder);
        for (Group group : List.copyOf(groups.all())) {
            if (group instanceof ClassicGroup loaded) {
                classic.onLoaded(loaded, decisionBuilder);
            } else if (group instanceof ConsumerGroup loaded) {
                consumerSessions.onLoaded(loaded, decisionBuilder);
            } else if (group instanceof ShareGroup loaded) {
                shares.onLoaded(loaded, decisionBuilder);
            } else if (group instanceof StreamsGroup loaded) {
                streams.onLoaded(loaded, decisionBuilder);
            }
        }
    }
}
