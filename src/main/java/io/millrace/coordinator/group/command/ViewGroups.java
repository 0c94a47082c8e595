package io.millrace.coordinator.group.command;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/**
 * Groups of one shard as people watch them: who is in them, who owns what, how far they are. Immutable.
 *
 * @param groupIds rejected with GROUP_ID_NOT_FOUND if one of them does not exist
 */
public record ViewGroups(List<String> groupIds) implements GroupCommand<ViewGroups.Reply> {

    /** In the order of the command. */
    public record Reply(List<GroupView> groups) {}

    /**
     * One group at one moment.
     *
     * @param state as Kafka spells it
     * @param type as Kafka spells it
     * @param positions of every partition that the group has committed, owns or subscribes to
     * @param rebalanceCount since this node took the group over
     * @param rebalances the latest ones, oldest first
     */
    public record GroupView(
            String groupId,
            String state,
            String type,
            String protocolType,
            List<MemberView> members,
            List<PositionView> positions,
            long rebalanceCount,
            List<Rebalance> rebalances) {
        public GroupView {
            members = List.copyOf(members);
            positions = List.copyOf(positions);
            rebalances = List.copyOf(rebalances);
        }

        /** The cost of monitoring the group, in partitions. */
        public int weight() {
            return 4 + members.size() + positions.size();
        }
    }

    /**
     * A member.
     *
     * @param lastHeardMs wall-clock time of its last sign of life; empty when there was none since this node took the group over
     * @param awaited whether the others stand still until it has joined again
     */
    public record MemberView(
            String memberId,
            Optional<String> instanceId,
            ClientIdentity client,
            Optional<Long> lastHeardMs,
            boolean awaited) {
        /** One that keeps nobody waiting. */
        public MemberView(
                String memberId, Optional<String> instanceId, ClientIdentity client, Optional<Long> lastHeardMs) {
            this(memberId, instanceId, client, lastHeardMs, false);
        }
    }

    /**
     * Where a group is in a partition.
     *
     * @param topicId {@link TopicId#ZERO} when neither the committer nor the metadata knows it
     * @param committed empty when nothing was committed
     * @param ownerId member that consumes it; empty when nobody does, or when only the members know
     */
    public record PositionView(
            TopicId topicId, TopicPartition partition, Optional<CommittedOffset> committed, Optional<String> ownerId) {}

    @Override
    public void decideOn(GroupDecisions decisions, ReplyToken<Reply> replyTo, Turn<GroupEvent> turn) {
        decisions.view(this, replyTo, turn);
    }
}
