package io.millrace.coordinator.group.command;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/**
 * Fetches monitoring views of groups in one shard: members, partition owners and committed offsets. Immutable.
 *
 * @param groupIds rejected with GROUP_ID_NOT_FOUND if one of them does not exist
 */
public record ViewGroups(List<String> groupIds) implements GroupCommand<ViewGroups.Reply> {

    /** The groups, in request order. */
    public record Reply(List<GroupView> groups) {}

    /**
     * A point-in-time view of one group.
     *
     * @param state Kafka's name for the state
     * @param type Kafka's name for the group type
     * @param partitions every partition that the group has committed, owns or subscribes to
     * @param rebalanceCount the number of rebalances since this broker became the coordinator
     * @param rebalances the most recent rebalances, oldest first
     */
    public record GroupView(
            String groupId,
            String state,
            String type,
            String protocolType,
            List<MemberView> members,
            List<PartitionView> partitions,
            long rebalanceCount,
            List<Rebalance> rebalances) {
        public GroupView {
            members = List.copyOf(members);
            partitions = List.copyOf(partitions);
            rebalances = List.copyOf(rebalances);
        }

        /** Returns whether this is a share group, whose offsets the group coordinator does not store. */
        public boolean isShare() {
            return type.equalsIgnoreCase("share");
        }

        /** Returns whether the group only stores the offsets of consumers that assign their own partitions. */
        public boolean isSelfAssigned() {
            return members.isEmpty() && protocolType.isEmpty();
        }

        /** The cost of monitoring the group, in partitions. */
        public int weight() {
            return 4 + members.size() + partitions.size();
        }
    }

    /**
     * A view of one member.
     *
     * @param lastSeenMs the wall-clock time at which it was last seen; empty if not seen since this broker became the
     *     coordinator
     * @param blocksRebalance whether the other members are blocked until it rejoins
     */
    public record MemberView(
            String memberId,
            Optional<String> instanceId,
            ClientIdentity client,
            Optional<Long> lastSeenMs,
            boolean blocksRebalance) {
        /** Creates a view of a member that blocks no other member. */
        public MemberView(
                String memberId, Optional<String> instanceId, ClientIdentity client, Optional<Long> lastSeenMs) {
            this(memberId, instanceId, client, lastSeenMs, false);
        }
    }

    /**
     * A group's committed offset and owner for one partition.
     *
     * @param topicId {@link TopicId#ZERO} if neither the commit nor the metadata provides it
     * @param committed empty if no offset is committed
     * @param ownerId the consuming member, or one of them in a share group; empty if there is none or only the clients know it
     */
    public record PartitionView(
            TopicId topicId, TopicPartition partition, Optional<CommittedOffset> committed, Optional<String> ownerId) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.view(this, replyTo, decisionBuilder);
    }
}
