package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.TopicPartitions;
import java.util.List;
import java.util.Optional;

/** Describes a share group. Fails with GROUP_ID_NOT_FOUND if there is no such group of that type. Immutable. */
public record ShareGroupDescribe(String groupId) implements GroupCommand<ShareGroupDescribe.Reply> {

    /**
     * The group description. The state uses Kafka's name.
     *
     * @param initialized the partitions for which the group has share state
     */
    public record Reply(
            String groupId,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            String assignorName,
            List<DescribedMember> members,
            List<TopicPartitions> initialized) {}

    public record DescribedMember(
            String memberId,
            Optional<String> rackId,
            int memberEpoch,
            ClientIdentity client,
            List<String> subscribedTopicNames,
            List<TopicPartitions> assignment) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.describeShare(this, replyTo, decisionBuilder);
    }
}
