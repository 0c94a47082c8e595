package io.millrace.coordinator.group.consumer;

import io.millrace.common.Outcome;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberPhase;
import io.millrace.coordinator.group.event.MemberProgress;
import io.millrace.coordinator.group.shared.Departures;
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.RebalanceCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles members that leave a consumer group, with either protocol. Stateless; mutates the groups of its worker. */
public final class ConsumerLeave {
    private final ConsumerEnrolment enrolment;
    private final ConsumerSessions sessions;

    public ConsumerLeave(ConsumerEnrolment enrolment, ConsumerSessions sessions) {
        this.enrolment = enrolment;
        this.sessions = sessions;
    }

    /** Handles a member that leaves permanently or temporarily. */
    public void leave(
            ConsumerGroup group,
            ConsumerGroupHeartbeat heartbeat,
            ReplyToken<ConsumerGroupHeartbeat.Reply> replyTo,
            Turn<GroupEvent> turn) {
        Outcome<ConsumerMember> admission =
                ConsumerAdmission.known(group, heartbeat.memberId(), heartbeat.groupInstanceId());
        if (admission instanceof Outcome.Refused<ConsumerMember> refused) {
            turn.refuse(replyTo, refused.refusal());
        } else if (admission instanceof Outcome.Done<ConsumerMember> member) {
            if (heartbeat.memberEpoch() == MemberProgress.AWAY) {
                leaveForNow(group, member.value(), turn);
            } else {
                String memberId = heartbeat.memberId();
                enrolment.remove(group, Map.of(memberId, group.departures().left(memberId)), turn);
            }
            turn.answer(
                    replyTo,
                    new ConsumerGroupHeartbeat.Reply(
                            heartbeat.memberId(), heartbeat.memberEpoch(), 0, Optional.empty()));
        }
    }

    /** The static member keeps its partitions until it returns or its session expires. */
    private void leaveForNow(ConsumerGroup group, ConsumerMember member, Turn<GroupEvent> turn) {
        turn.emit(new ConsumerGroupEvent.MemberProgressed(
                group.groupId(),
                member.memberId(),
                new MemberProgress(
                        MemberProgress.AWAY,
                        member.progress().previousEpoch(),
                        MemberPhase.STABLE,
                        member.progress().assigned(),
                        PartitionSet.EMPTY,
                        member.progress().since())));
        turn.cancel(new GroupTimer.Revocation(group.groupId(), member.memberId()));
        sessions.start(group, member, turn);
    }

    /**
     * Handles LeaveGroup from classic members or an administrator. The members are removed together, because a removal
     * may convert the group.
     */
    public void leave(
            ConsumerGroup group, LeaveGroup leave, ReplyToken<LeaveGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        Map<String, RebalanceCause> reasons = new LinkedHashMap<>();
        List<LeaveGroup.LeftMember> left = new ArrayList<>(leave.members().size());
        for (LeaveGroup.LeavingMember leaving : leave.members()) {
            Outcome<ConsumerMember> found = find(group, leaving);
            if (found instanceof Outcome.Done<ConsumerMember> member) {
                String memberId = member.value().memberId();
                reasons.put(memberId, Departures.left(memberId, leaving.reason()));
            }
            left.add(new LeaveGroup.LeftMember(
                    leaving.memberId(), leaving.groupInstanceId(), ConsumerAdmission.refusalOf(found)));
        }
        if (!reasons.isEmpty()) {
            enrolment.remove(group, reasons, turn);
        }
        turn.answer(replyTo, new LeaveGroup.Reply(left));
    }

    /** An administrator knows only the instance id. */
    private static Outcome<ConsumerMember> find(ConsumerGroup group, LeaveGroup.LeavingMember leaving) {
        if (!leaving.memberId().isEmpty()) {
            return ConsumerAdmission.known(group, leaving.memberId(), leaving.groupInstanceId());
        }
        return leaving.groupInstanceId()
                .flatMap(group::staticMember)
                .map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupRefusals.stranger(group.groupId(), "")));
    }
}
