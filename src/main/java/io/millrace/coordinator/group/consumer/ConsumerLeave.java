package io.millrace.coordinator.group.consumer;

import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.PollTimeoutDetector;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.event.AssignmentEpochs;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles members that leave a consumer group, with either protocol. Stateless; mutates the groups of its worker. */
public final class ConsumerLeave {
    private final ConsumerMembership membership;
    private final ConsumerSessions sessions;

    public ConsumerLeave(ConsumerMembership membership, ConsumerSessions sessions) {
        this.membership = membership;
        this.sessions = sessions;
    }

    /** Handles a member that leaves permanently or temporarily. */
    public void leave(
            ConsumerGroup group,
            ConsumerGroupHeartbeat heartbeat,
            ReplyToken<ConsumerGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ConsumerMember> admission =
                ConsumerMemberValidator.requireMember(group, heartbeat.memberId(), heartbeat.groupInstanceId());
        switch (admission) {
            case Outcome.Refused<ConsumerMember> refused -> decisionBuilder.reject(replyTo, refused.error());
            case Outcome.Done<ConsumerMember> member -> {
                if (heartbeat.memberEpoch() == CurrentAssignment.AWAY) {
                    leaveTemporarily(group, member.value(), decisionBuilder);
                } else {
                    String memberId = heartbeat.memberId();
                    RebalanceCause cause = group.departures()
                            .onLeave(
                                    memberId,
                                    mayHaveTimedOut(group, member.value(), heartbeat, decisionBuilder.nowMs()));
                    membership.remove(group, Map.of(memberId, cause), decisionBuilder);
                }
                decisionBuilder.respond(
                        replyTo,
                        new ConsumerGroupHeartbeat.Reply(
                                heartbeat.memberId(), heartbeat.memberEpoch(), 0, Optional.empty()));
            }
        }
    }

    /**
     * The protocol has no leave reason. A Java client that unsubscribes clears its subscription as it leaves, and no
     * client exceeds its poll interval soon after joining. That interval starts before the join, so half of it counts.
     */
    private static boolean mayHaveTimedOut(
            ConsumerGroup group, ConsumerMember member, ConsumerGroupHeartbeat leave, long nowMs) {
        ConsumerMemberSpec spec = member.spec();
        boolean subscribed = !leave.subscribedTopicNames()
                        .orElse(spec.topicNames())
                        .isEmpty()
                || !leave.subscribedTopicRegex().or(spec::topicRegex).orElse("").isEmpty();
        return subscribed
                && nowMs - group.firstSeenMs(member.memberId()).orElse(nowMs) >= spec.rebalanceTimeoutMs() / 2;
    }

    /** The static member keeps its partitions until it returns or its session expires. */
    private void leaveTemporarily(
            ConsumerGroup group, ConsumerMember member, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.emit(new ConsumerGroupEvent.MemberProgressed(
                group.groupId(),
                member.memberId(),
                new CurrentAssignment(
                        CurrentAssignment.AWAY,
                        member.assignment().previousEpoch(),
                        ReconciliationState.STABLE,
                        member.assignment().assigned(),
                        PartitionSet.EMPTY,
                        // Its next incarnation starts at epoch 0.
                        AssignmentEpochs.since(0, member.assignment().assigned()))));
        decisionBuilder.cancel(new GroupTimer.Revocation(group.groupId(), member.memberId()));
        sessions.start(group, member, decisionBuilder);
    }

    /**
     * Handles LeaveGroup from classic members or an administrator. The members are removed together, because a removal
     * may convert the group.
     */
    public void leave(
            ConsumerGroup group,
            LeaveGroup leave,
            ReplyToken<LeaveGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Map<String, RebalanceCause> reasons = new LinkedHashMap<>();
        List<LeaveGroup.MemberResult> left = new ArrayList<>(leave.members().size());
        for (LeaveGroup.LeavingMember leaving : leave.members()) {
            Outcome<ConsumerMember> found = find(group, leaving);
            if (found instanceof Outcome.Done<ConsumerMember> member) {
                String memberId = member.value().memberId();
                reasons.put(memberId, PollTimeoutDetector.onLeave(memberId, leaving.reason()));
            }
            left.add(new LeaveGroup.MemberResult(
                    leaving.memberId(), leaving.groupInstanceId(), ConsumerMemberValidator.errorOf(found)));
        }
        if (!reasons.isEmpty()) {
            membership.remove(group, reasons, decisionBuilder);
        }
        decisionBuilder.respond(replyTo, new LeaveGroup.Reply(left));
    }

    /** An administrator knows only the instance id. */
    private static Outcome<ConsumerMember> find(ConsumerGroup group, LeaveGroup.LeavingMember leaving) {
        if (!leaving.memberId().isEmpty()) {
            return ConsumerMemberValidator.requireMember(group, leaving.memberId(), leaving.groupInstanceId());
        }
        return leaving.groupInstanceId()
                .flatMap(group::staticMember)
                .map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), "")));
    }
}
