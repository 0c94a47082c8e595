package io.millrace.coordinator.group.command;

import io.millrace.coordinator.Command;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;

/**
 * Something a client wants of the group coordinator. Immutable.
 *
 * @param <R> what the answer holds when the wish is granted
 */
public sealed interface GroupCommand<R> extends Command<R>
        permits ViewGroups,
                ViewNextGroups,
                JoinGroup,
                SyncGroup,
                Heartbeat,
                LeaveGroup,
                OffsetCommit,
                TransactionVerified,
                EndOffsets,
                OffsetFetch,
                OffsetDelete,
                SkipRecords,
                ForgetPartitions,
                DescribeGroup,
                ListGroups,
                DeleteGroup,
                RebalanceHistory,
                ConsumerGroupHeartbeat,
                ConsumerGroupDescribe,
                ShareGroupHeartbeat,
                ShareGroupDescribe,
                ChangeShares,
                SharesInitialized,
                SharesForgotten,
                StreamsGroupHeartbeat,
                StreamsGroupDescribe {
    /** Hands this command to the method that decides it. */
    void decideOn(GroupDecisions decisions, ReplyToken<R> replyTo, Turn<GroupEvent> turn);
}
