package io.millrace.coordinator.group.consumer;

import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.TopicPartitions;
import java.util.List;
import java.util.Optional;

/**
 * Handles ConsumerGroupHeartbeat (KIP-848): identifies the member, updates the target assignment if needed, and
 * reconciles the member with it. Stateless; mutates the groups of its worker.
 */
public final class ConsumerHeartbeats {
    private final ConsumerTimings timings;
    private final TopicCatalog catalog;
    private final ConsumerMembership membership;
    private final ConsumerSessions sessions;
    private final TargetAssignments targets;

    public ConsumerHeartbeats(
            ConsumerTimings timings, TopicCatalog catalog, ConsumerMembership membership, ConsumerSessions sessions) {
        this.timings = timings;
        this.catalog = catalog;
        this.membership = membership;
        this.sessions = sessions;
        this.targets = new TargetAssignments(catalog);
    }

    public void heartbeat(
            ConsumerGroup group,
            ConsumerGroupHeartbeat heartbeat,
            ReplyToken<ConsumerGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        heartbeat
                .subscribedTopicRegex()
                .or(() -> group.member(heartbeat.memberId())
                        .flatMap(member -> member.spec().topicRegex()))
                .ifPresent(regex -> group.topics().restrictTo(regex, heartbeat.visibleTopics()));
        Optional<PartitionSet> owned = heartbeat.ownedPartitions().map(ConsumerHeartbeats::partitions);
        Outcome<ConsumerMember> enrolled = membership.register(group, heartbeat, owned, decisionBuilder);
        if (enrolled instanceof Outcome.Refused<ConsumerMember> refused) {
            decisionBuilder.reject(replyTo, refused.error());
        } else if (enrolled instanceof Outcome.Done<ConsumerMember> member) {
            PartitionSet before = member.value().assignment().assigned();
            ConsumerMember after = reconcile(group, member.value(), owned, decisionBuilder);
            boolean withAssignment = isFullRequest(heartbeat)
                    || !after.assignment().assigned().equals(before)
                    || catalog.anyRenamed(before.byTopic().keySet());
            decisionBuilder.respond(replyTo, reply(group.groupId(), after, withAssignment));
        }
    }

    /** Computes a new target assignment if one is due, and runs the member's next reconciliation step. */
    public ConsumerMember reconcile(
            ConsumerGroup group,
            ConsumerMember enrolled,
            Optional<PartitionSet> owned,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        group.topics().refresh(catalog, decisionBuilder.nowMs());
        if (group.topics().metadataHash(catalog) != group.metadataHash()) {
            membership.bumpGroupEpoch(
                    group, RebalanceCause.requested("the metadata of the subscribed topics changed"), decisionBuilder);
        }
        if (group.isTargetDue(decisionBuilder.nowMs(), timings.assignmentIntervalMs(group.groupId()))) {
            targets.compute(group, decisionBuilder);
        }
        ConsumerMember member = group.member(enrolled.memberId()).orElseThrow();
        CurrentAssignment next = new Reconciliation(
                        member.assignment(),
                        group.targetEpoch(),
                        member.target(),
                        (topic, partition) -> group.isFreeFor(member.memberId(), topic, partition),
                        topic -> catalog.byId(topic)
                                .filter(known -> group.topics().includes(member.spec(), known.name()))
                                .isPresent(),
                        owned)
                .next();
        if (!next.equals(member.assignment())) {
            decisionBuilder.emit(new ConsumerGroupEvent.MemberProgressed(group.groupId(), member.memberId(), next));
            ConsumerSessions.scheduleRevocationTimeout(group, member.with(next), decisionBuilder);
        }
        sessions.start(group, member, decisionBuilder);
        if (group.history().isRebalancing() && group.isReconciled()) {
            group.history().finish(group.groupEpoch(), group.members().size(), decisionBuilder.nowMs());
        }
        return member.with(next);
    }

    /** Returns whether this is a full request, which a member sends when it joins or may have missed a response. */
    private static boolean isFullRequest(ConsumerGroupHeartbeat heartbeat) {
        return heartbeat.memberEpoch() == ConsumerValidation.JOIN_EPOCH
                || (heartbeat.rebalanceTimeoutMs() >= 0
                        && heartbeat.ownedPartitions().isPresent()
                        && (heartbeat.subscribedTopicNames().isPresent()
                                || heartbeat.subscribedTopicRegex().isPresent()));
    }

    private ConsumerGroupHeartbeat.Reply reply(String groupId, ConsumerMember member, boolean withAssignment) {
        return new ConsumerGroupHeartbeat.Reply(
                member.memberId(),
                member.assignment().memberEpoch(),
                timings.heartbeatIntervalMs(groupId),
                withAssignment
                        ? Optional.of(TopicPartitions.of(member.assignment().assigned()))
                        : Optional.empty());
    }

    private static PartitionSet partitions(List<TopicPartitions> topics) {
        PartitionSet.Builder partitions = PartitionSet.builder();
        topics.forEach(topic -> partitions.addAll(topic.topicId(), topic.partitions()));
        return partitions.build();
    }
}
