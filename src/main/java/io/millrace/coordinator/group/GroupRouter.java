package io.millrace.coordinator.group;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ClassicJoin;
import io.millrace.coordinator.group.classic.ClassicRebalance;
import io.millrace.coordinator.group.classic.ClassicRemoval;
import io.millrace.coordinator.group.classic.ClassicSync;
import io.millrace.coordinator.group.command.ChangeShares;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.EndOffsets;
import io.millrace.coordinator.group.command.ForgetPartitions;
import io.millrace.coordinator.group.command.GroupDecisions;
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
import io.millrace.coordinator.group.command.SharesForgotten;
import io.millrace.coordinator.group.command.SharesInitialized;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.command.TransactionVerified;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewNextGroups;
import io.millrace.coordinator.group.consumer.ConsumerEnrolment;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.consumer.ConsumerHeartbeats;
import io.millrace.coordinator.group.consumer.ConsumerLeave;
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
import io.millrace.coordinator.group.offset.OffsetDecisions;
import io.millrace.coordinator.group.offset.OffsetExpiry;
import io.millrace.coordinator.group.offset.OffsetTransactions;
import io.millrace.coordinator.group.share.ShareGroup;
import io.millrace.coordinator.group.shared.ConsumerTimings;
import io.millrace.coordinator.group.shared.Group;
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.shared.GroupSettings;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.MemberIds;
import io.millrace.coordinator.group.shared.StreamsSettings;
import io.millrace.coordinator.group.shared.TopicCatalog;
import io.millrace.coordinator.group.shared.TopicNames;
import io.millrace.coordinator.group.streams.StreamsGroup;
import io.millrace.coordinator.group.streams.StreamsHeartbeats;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Looks up the group for each command and timer and dispatches it to its handler. Owned by its coordinator. */
final class GroupRouter implements GroupDecisions {
    private final Groups groups;
    private final ClassicRequests classic;
    private final ClassicRebalance rebalance;
    private final ClassicSync syncs;
    private final ConsumerHeartbeats consumers;
    private final ConsumerSessions consumerSessions;
    private final ConsumerLeave consumerLeaves;
    private final ProtocolConversion conversion;
    private final OffsetDecisions offsets;
    private final OffsetTransactions transactions;
    private final OffsetExpiry expiry;
    private final GroupQueries queries;
    private final GroupViews views;
    private final ViewQueues viewQueues;
    private final DeletedPartitions deletedPartitions;
    private final ShareGroups shares;
    private final ShareStates shareStates;
    private final StreamsGroups streams;

    GroupRouter(
            GroupSettings settings,
            ConsumerTimings timings,
            Groups groups,
            TopicCatalog topics,
            MemberIds memberIds,
            ShareGroups shares,
            ShareStates shareStates,
            StreamsSettings streamsSettings,
            HeapShare heap) {
        this.shares = shares;
        this.shareStates = shareStates;
        this.groups = groups;
        TopicNames names = new TopicNames(topics);
        this.rebalance = new ClassicRebalance(settings.classic());
        ClassicRemoval removal = new ClassicRemoval(rebalance);
        this.syncs = new ClassicSync(rebalance, removal);
        ConsumerEnrolment enrolment = new ConsumerEnrolment(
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
        this.offsets = new OffsetDecisions(settings.offsets(), groups, groups.offsets(), topics, heap);
        this.transactions = new OffsetTransactions(offsets, groups.offsets());
        this.expiry = new OffsetExpiry(settings.offsets(), groups, groups.offsets());
        this.queries = new GroupQueries(groups);
        this.views = new GroupViews(groups, topics);
        this.viewQueues = new ViewQueues(groups, views);
        this.deletedPartitions = new DeletedPartitions(groups, groups.offsets());
    }

    /** Updates the schedules for a group that may have been created, changed or removed. */
    void changed(String groupId) {
        shareStates.changed(groupId);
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
    public void join(JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        boolean streamsInUse = groups.streams(join.groupId())
                .filter(group -> !group.isAbandoned())
                .isPresent();
        if (groups.share(join.groupId()).isPresent()) {
            turn.refuse(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "Group " + join.groupId() + " is a share group. Use share consumers, or delete the group.");
        } else if (streamsInUse) {
            turn.refuse(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "Group " + join.groupId()
                            + " is used by a Streams application with group.protocol=streams. Stop all of its instances"
                            + " before switching to the classic protocol.");
        } else {
            classic.join(join, replyTo, turn);
        }
    }

    @Override
    public void sync(SyncGroup sync, ReplyToken<SyncGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        classic.sync(sync, replyTo, turn);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat, ReplyToken<Heartbeat.Reply> replyTo, Turn<GroupEvent> turn) {
        classic.heartbeat(heartbeat, replyTo, turn);
    }

    @Override
    public void leave(LeaveGroup leave, ReplyToken<LeaveGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        classic.leave(leave, replyTo, turn);
    }

    @Override
    public void commit(OffsetCommit commit, ReplyToken<OffsetCommit.Reply> replyTo, Turn<GroupEvent> turn) {
        if (commit.transaction().isPresent()) {
            transactions.commit(commit, commit.transaction().get(), replyTo, turn);
        } else {
            offsets.commit(commit, replyTo, turn);
            classic.committed(commit, turn);
        }
    }

    @Override
    public void verified(
            TransactionVerified verified, ReplyToken<TransactionVerified.Reply> replyTo, Turn<GroupEvent> turn) {
        transactions.verified(verified, replyTo, turn);
    }

    @Override
    public void endOffsets(EndOffsets end, ReplyToken<EndOffsets.Reply> replyTo, Turn<GroupEvent> turn) {
        transactions.end(end, replyTo, turn);
    }

    @Override
    public void fetch(OffsetFetch fetch, ReplyToken<OffsetFetch.Reply> replyTo, Turn<GroupEvent> turn) {
        offsets.fetch(fetch, replyTo, turn);
    }

    @Override
    public void skip(SkipRecords skip, ReplyToken<SkipRecords.Reply> replyTo, Turn<GroupEvent> turn) {
        offsets.skip(skip, replyTo, turn);
    }

    @Override
    public void deleteOffsets(OffsetDelete delete, ReplyToken<OffsetDelete.Reply> replyTo, Turn<GroupEvent> turn) {
        offsets.delete(delete, replyTo, turn);
    }

    @Override
    public void forget(ForgetPartitions forget, ReplyToken<ForgetPartitions.Reply> replyTo, Turn<GroupEvent> turn) {
        shareStates.forget(
                forget.partitions().stream()
                        .map(ForgetPartitions.Deleted::topicId)
                        .collect(Collectors.toSet()),
                turn);
        deletedPartitions.forget(forget, replyTo, turn);
    }

    @Override
    public void describe(DescribeGroup describe, ReplyToken<DescribeGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        queries.describe(describe, replyTo, turn);
    }

    @Override
    public void list(ListGroups list, ReplyToken<ListGroups.Reply> replyTo, Turn<GroupEvent> turn) {
        queries.list(list, replyTo, turn);
    }

    @Override
    public void delete(DeleteGroup delete, ReplyToken<DeleteGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<ShareGroup> share = groups.share(delete.groupId());
        if (share.isPresent()) {
            shareStates.delete(share.get(), replyTo, turn);
        } else {
            offsets.deleteGroup(delete, replyTo, turn);
        }
    }

    @Override
    public void history(RebalanceHistory history, ReplyToken<RebalanceHistory.Reply> replyTo, Turn<GroupEvent> turn) {
        queries.history(history, replyTo, turn);
    }

    @Override
    public void view(ViewGroups view, ReplyToken<ViewGroups.Reply> replyTo, Turn<GroupEvent> turn) {
        views.view(view, replyTo, turn);
    }

    @Override
    public void viewNext(ViewNextGroups next, ReplyToken<ViewNextGroups.Reply> replyTo, Turn<GroupEvent> turn) {
        turn.answer(replyTo, viewQueues.next(next, turn.nowMs()));
    }

    @Override
    public void consumerHeartbeat(
            ConsumerGroupHeartbeat heartbeat, ReplyToken<ConsumerGroupHeartbeat.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<Refusal> refusal = ConsumerValidation.refusalOf(heartbeat)
                .or(() -> groups.byId(heartbeat.groupId())
                        .filter(group -> group instanceof ShareGroup || group instanceof StreamsGroup)
                        .map(group -> new Refusal(
                                Reason.GROUP_ID_NOT_FOUND,
                                "Group " + heartbeat.groupId() + " is not a consumer group. It is a "
                                        + group.protocolType() + " group.")));
        boolean joins = heartbeat.memberEpoch() == ConsumerValidation.JOINS;
        if (refusal.isEmpty() && joins) {
            refusal = conversion.toConsumer(heartbeat.groupId(), turn);
        }
        Optional<ConsumerGroup> group = joins && refusal.isEmpty()
                ? Optional.of(groups.consumerToJoin(heartbeat.groupId()))
                : groups.consumer(heartbeat.groupId());
        if (refusal.isPresent()) {
            turn.refuse(replyTo, refusal.get());
        } else if (group.isEmpty()) {
            turn.refuse(replyTo, GroupRefusals.noGroup(heartbeat.groupId()));
        } else if (heartbeat.memberEpoch() < 0) {
            consumerLeaves.leave(group.get(), heartbeat, replyTo, turn);
        } else {
            consumers.heartbeat(group.get(), heartbeat, replyTo, turn);
        }
    }

    @Override
    public void describeConsumer(
            ConsumerGroupDescribe describe, ReplyToken<ConsumerGroupDescribe.Reply> replyTo, Turn<GroupEvent> turn) {
        queries.describe(describe, replyTo, turn);
    }

    @Override
    public void shareHeartbeat(
            ShareGroupHeartbeat heartbeat, ReplyToken<ShareGroupHeartbeat.Reply> replyTo, Turn<GroupEvent> turn) {
        shares.heartbeat(heartbeat, replyTo, turn);
    }

    @Override
    public void streamsHeartbeat(
            StreamsGroupHeartbeat heartbeat, ReplyToken<StreamsGroupHeartbeat.Reply> replyTo, Turn<GroupEvent> turn) {
        streams.heartbeat(heartbeat, replyTo, turn);
    }

    @Override
    public void describeStreams(
            StreamsGroupDescribe describe, ReplyToken<StreamsGroupDescribe.Reply> replyTo, Turn<GroupEvent> turn) {
        streams.describe(describe, replyTo, turn);
    }

    @Override
    public void describeShare(
            ShareGroupDescribe describe, ReplyToken<ShareGroupDescribe.Reply> replyTo, Turn<GroupEvent> turn) {
        shares.describe(describe, replyTo, turn);
    }

    @Override
    public void changeShares(ChangeShares change, ReplyToken<ChangeShares.Reply> replyTo, Turn<GroupEvent> turn) {
        shareStates.change(change, replyTo, turn);
    }

    @Override
    public void sharesInitialized(
            SharesInitialized done, ReplyToken<SharesInitialized.Reply> replyTo, Turn<GroupEvent> turn) {
        shareStates.initialized(done, replyTo, turn);
    }

    @Override
    public void sharesForgotten(
            SharesForgotten done, ReplyToken<SharesForgotten.Reply> replyTo, Turn<GroupEvent> turn) {
        shareStates.forgotten(done, replyTo, turn);
    }

    void fire(GroupTimer timer, Turn<GroupEvent> turn) {
        if (timer instanceof GroupTimer.OfGroup ofGroup) {
            groups.touch(ofGroup.groupId());
        }
        if (timer instanceof GroupTimer.Session session) {
            onSessionOver(session, turn);
        } else if (timer instanceof GroupTimer.Revocation revocation) {
            groups.consumer(revocation.groupId())
                    .ifPresent(group -> consumerSessions.onRevocationOver(group, revocation.memberId(), turn));
            streams.onRevocationOver(revocation, turn);
        } else if (timer instanceof GroupTimer.Rejoin rejoin) {
            groups.consumer(rejoin.groupId())
                    .ifPresent(group -> consumerSessions.onRejoinOver(group, rejoin.memberId(), turn));
        } else if (timer instanceof GroupTimer.JoinPhase join) {
            groups.classic(join.groupId()).ifPresent(group -> rebalance.onJoinPhaseOver(group, turn));
        } else if (timer instanceof GroupTimer.SyncPhase sync) {
            groups.classic(sync.groupId()).ifPresent(group -> syncs.onSyncPhaseOver(group, turn));
        } else if (timer instanceof GroupTimer.OffsetExpiry) {
            expiry.run(turn);
        } else if (timer instanceof GroupTimer.DeletedTopics) {
            deletedPartitions.run(turn);
        }
    }

    /** Handling the session timeout may convert the group to another protocol. */
    private void onSessionOver(GroupTimer.Session session, Turn<GroupEvent> turn) {
        Optional<ConsumerGroup> consumerGroup = groups.consumer(session.groupId());
        Optional<ShareGroup> share = groups.share(session.groupId());
        if (share.isPresent()) {
            shares.onSessionOver(share.get(), session.memberId(), turn);
        } else if (groups.streams(session.groupId()).isPresent()) {
            streams.onSessionOver(session, turn);
        } else if (consumerGroup.isPresent()) {
            consumerSessions.onSessionOver(consumerGroup.get(), session.memberId(), turn);
        } else {
            classic.onSessionOver(session, turn);
        }
    }

    /** Starts the session of every loaded member, and makes groups that exceed the size limit shrink. */
    void loaded(Turn<GroupEvent> turn) {
        expiry.scheduleNext(turn);
        for (Group group : List.copyOf(groups.all())) {
            if (group instanceof ClassicGroup loaded) {
                classic.loaded(loaded, turn);
            } else if (group instanceof ConsumerGroup loaded) {
                consumerSessions.loaded(loaded, turn);
            } else if (group instanceof ShareGroup loaded) {
                shares.loaded(loaded, turn);
            } else if (group instanceof StreamsGroup loaded) {
                streams.loaded(loaded, turn);
            }
        }
    }
}
