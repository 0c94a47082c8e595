package io.millrace.coordinator.group.command;

import io.millrace.coordinator.Command;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;

/**
 * A request to the group coordinator. Immutable.
 *
 * @param <R> the result type of a successful command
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
    /** Dispatches this command to its handler method. */
    void decideOn(GroupDecisions decisions, ReplyToken<R> replyTo, Turn<GroupEvent> turn);
}
