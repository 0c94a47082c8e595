package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.TopicPartitions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A heartbeat with which a consumer group member (KIP-848) joins, stays alive, reports its owned partitions, or leaves.
 * Empty fields mean "unchanged". Immutable.
 *
 * @param memberEpoch 0 to join, -1 to leave, -2 for a static member that leaves temporarily
 * @param rebalanceTimeoutMs -1 if unchanged
 * @param visibleTopics the topic names that this member's regular expression is allowed to match
 */
public record ConsumerGroupHeartbeat(
        String groupId,
        String memberId,
        int memberEpoch,
        Optional<String> groupInstanceId,
        Optional<String> rackId,
        int rebalanceTimeoutMs,
        ClientIdentity client,
        Optional<List<String>> subscribedTopicNames,
        Optional<String> subscribedTopicRegex,
        Optional<String> serverAssignor,
        Optional<List<TopicPartitions>> ownedPartitions,
        Predicate<String> visibleTopics)
        implements GroupCommand<ConsumerGroupHeartbeat.Reply> {

    public ConsumerGroupHeartbeat {
        subscribedTopicNames = subscribedTopicNames.map(List::copyOf);
        ownedPartitions = ownedPartitions.map(List::copyOf);
    }

    /** Creates a heartbeat for a member that may see every topic. */
    public ConsumerGroupHeartbeat(
            String groupId,
            String memberId,
            int memberEpoch,
            Optional<String> groupInstanceId,
            Optional<String> rackId,
            int rebalanceTimeoutMs,
            ClientIdentity client,
            Optional<List<String>> subscribedTopicNames,
            Optional<String> subscribedTopicRegex,
            Optional<String> serverAssignor,
            Optional<List<TopicPartitions>> ownedPartitions) {
        this(
                groupId,
                memberId,
                memberEpoch,
                groupInstanceId,
                rackId,
                rebalanceTimeoutMs,
                client,
                subscribedTopicNames,
                subscribedTopicRegex,
                serverAssignor,
                ownedPartitions,
                topic -> true);
    }

    /**
     * The heartbeat response.
     *
     * @param assignment the member's new assignment, or empty if unchanged
     */
    public record Reply(
            String memberId, int memberEpoch, int heartbeatIntervalMs, Optional<List<TopicPartitions>> assignment) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.consumerHeartbeat(this, replyTo, decisionBuilder);
    }
}
