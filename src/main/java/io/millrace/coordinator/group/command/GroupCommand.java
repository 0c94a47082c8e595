package io.millrace.coordinator.group.command;

import io.millrace.coordinator.Command;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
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
                EndOffsetTransaction,
                OffsetFetch,
                OffsetDelete,
                SkipRecords,
                DrainOffsets,
                DeletePartitionOffsets,
                DescribeGroup,
                ListGroups,
                DeleteGroup,
                ForceRebalance,
                RebalanceHistory,
                ConsumerGroupHeartbeat,
                ConsumerGroupDescribe,
                ShareGroupHeartbeat,
                ShareGroupDescribe,
                AlterSharedTopics,
                ShareStateInitialized,
                ShareStateDeleted,
                StreamsGroupHeartbeat,
                StreamsGroupDescribe {
    /** Returns whether this command changes nothing. */
    default boolean isQuery() {
        return this instanceof DescribeGroup
                || this instanceof ConsumerGroupDescribe
                || this instanceof ShareGroupDescribe
                || this instanceof StreamsGroupDescribe
                || this instanceof ListGroups
                || this instanceof OffsetFetch
                || this instanceof RebalanceHistory
                || this instanceof ViewGroups
                || this instanceof ViewNextGroups;
    }

    /** Dispatches this command to its handler method. */
    void dispatch(GroupCommandHandler decisions, ReplyToken<R> replyTo, DecisionBuilder<GroupEvent> decisionBuilder);
}
