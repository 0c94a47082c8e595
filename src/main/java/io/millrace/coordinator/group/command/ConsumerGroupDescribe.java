package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.TopicPartitions;
import java.util.List;
import java.util.Optional;

/** Describes a consumer group. Fails with GROUP_ID_NOT_FOUND if there is no such group of that type. Immutable. */
public record ConsumerGroupDescribe(String groupId) implements GroupCommand<ConsumerGroupDescribe.Reply> {

    /** The group description. The state uses Kafka's name, such as {@code Reconciling}. */
    public record Reply(
            String groupId,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            String assignorName,
            List<DescribedMember> members) {}

    /**
     * The description of a member.
     *
     * @param assignment the partitions that it may still be consuming, including those pending revocation
     * @param classic whether it uses the classic protocol
     */
    public record DescribedMember(
            String memberId,
            Optional<String> groupInstanceId,
            Optional<String> rackId,
            int memberEpoch,
            ClientIdentity client,
            List<String> subscribedTopicNames,
            String subscribedTopicRegex,
            List<TopicPartitions> assignment,
            List<TopicPartitions> targetAssignment,
            boolean classic) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.describeConsumer(this, replyTo, decisionBuilder);
    }
}
