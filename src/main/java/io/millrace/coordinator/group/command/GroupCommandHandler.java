package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;

/** A visitor with one handler method for each {@link GroupCommand}. */
public interface GroupCommandHandler {
    void join(JoinGroup command, ReplyToken<JoinGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void sync(SyncGroup command, ReplyToken<SyncGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void heartbeat(Heartbeat command, ReplyToken<Heartbeat.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void leave(LeaveGroup command, ReplyToken<LeaveGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void commitOffsets(
            OffsetCommit command, ReplyToken<OffsetCommit.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void onTransactionVerified(
            TransactionVerified command,
            ReplyToken<TransactionVerified.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void endOffsetTransaction(
            EndOffsetTransaction command,
            ReplyToken<EndOffsetTransaction.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void fetchOffsets(
            OffsetFetch command, ReplyToken<OffsetFetch.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void skipRecords(
            SkipRecords command, ReplyToken<SkipRecords.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void deleteOffsets(
            OffsetDelete command, ReplyToken<OffsetDelete.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void drainOffsets(
            DrainOffsets command, ReplyToken<DrainOffsets.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void deletePartitionOffsets(
            DeletePartitionOffsets command,
            ReplyToken<DeletePartitionOffsets.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void describe(
            DescribeGroup command,
            ReplyToken<DescribeGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void list(ListGroups command, ReplyToken<ListGroups.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void delete(
            DeleteGroup command, ReplyToken<DeleteGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void history(
            RebalanceHistory command,
            ReplyToken<RebalanceHistory.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void view(ViewGroups command, ReplyToken<ViewGroups.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);

    void viewNext(
            ViewNextGroups command,
            ReplyToken<ViewNextGroups.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void consumerHeartbeat(
            ConsumerGroupHeartbeat command,
            ReplyToken<ConsumerGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void shareHeartbeat(
            ShareGroupHeartbeat command,
            ReplyToken<ShareGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void describeShare(
            ShareGroupDescribe command,
            ReplyToken<ShareGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void alterSharedTopics(
            AlterSharedTopics command,
            ReplyToken<AlterSharedTopics.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void onShareStateInitialized(
            ShareStateInitialized command,
            ReplyToken<ShareStateInitialized.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void onShareStateDeleted(
            ShareStateDeleted command,
            ReplyToken<ShareStateDeleted.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void streamsHeartbeat(
            StreamsGroupHeartbeat command,
            ReplyToken<StreamsGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void describeStreams(
            StreamsGroupDescribe command,
            ReplyToken<StreamsGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void describeConsumer(
            ConsumerGroupDescribe command,
            ReplyToken<ConsumerGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);

    void forceRebalance(
            ForceRebalance command,
            ReplyToken<ForceRebalance.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder);
}
